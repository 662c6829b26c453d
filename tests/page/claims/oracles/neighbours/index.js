export const oracles = [];
export const randomScenario = () => 'v=2&alg=neighbours&n=4';
