// The words of the field in German, in the order in which they are best read.

/** Explains OM in several views, always with the same words. */
export const OM =
  'OM gibt jedem General eine Stimme, egal wie oft eine Nachricht weitergegeben ' + 'wird.';
