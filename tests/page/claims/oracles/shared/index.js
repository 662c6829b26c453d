export const oracles = [];
export const randomScenario = () => 'v=2&alg=shared&n=4';
