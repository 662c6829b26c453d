export const oracles = [];
export const randomScenario = () => 'v=2&alg=lottery&n=4';
