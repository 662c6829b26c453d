// The words of the field in English, in the order in which they are best read.

/** Explains OM in several views, always with the same words. */
export const OM = 'OM gives each general one vote, however often a message is passed on.';
