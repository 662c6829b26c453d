export const oracles = [];
export const randomScenario = () => 'v=2&alg=om&n=4';
