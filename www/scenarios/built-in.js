// The scenarios that the page opens by itself.

/** How every scenario with a program starts. */
export const PROGRAM = 'v=1&alg=program';

/** A client spends twice. Then a program decides which version of each payment counts. */
export const PROGRAM_AFTER_GOSSIP =
  'v=1&alg=gossip&n=7&t=1&adv=honest&produce_count=2&loc=course' +
  '&until=3000000&then=program&then_adv=equivocate&then_rounds=100';
