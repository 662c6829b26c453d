// The scenarios that the page opens by itself.

/** How every scenario with a program starts. */
export const PROGRAM = 'v=2&alg=program';
