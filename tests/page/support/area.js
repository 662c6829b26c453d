// `cargo xtask test lottery` sets the variable AREA, so that slow tests leave out other algorithms.

export const { AREA } = process.env;

/** @param {string} algorithm the value of `alg` */
export const isInArea = (algorithm) =>
  !AREA || AREA === (['om', 'om-all', 'sm'].includes(algorithm) ? 'generals' : algorithm);
