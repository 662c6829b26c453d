// OM(m) by recursion: node om.js N M RUNS prints what the lieutenants decide, with 1 for attack. The
// last m generals are traitors, who tell even generals to attack and odd ones to retreat.

const [n, m, runs] = process.argv.slice(2).map(Number);

/**
 * @param {number} relays
 * @param {number} sender
 * @param {number} value
 * @param {number[]} others
 * @returns {number[]} what each of the others takes for the sender's value
 */
function oral(relays, sender, value, others) {
  const heard = others.map((to) => (sender < n - m ? value : 1 - (to % 2)));
  if (relays === 0) return heard;
  const votes = heard.slice();
  for (let relay = 0; relay < others.length; relay++) {
    const rest = others.filter((_, place) => place !== relay);
    const told = oral(relays - 1, others[relay], heard[relay], rest);
    for (let place = 0; place < told.length; place++) {
      votes[place < relay ? place : place + 1] += told[place];
    }
  }
  return votes.map((sum) => (2 * sum > others.length ? 1 : 0));
}

const lieutenants = Array.from({ length: n - 1 }, (_, place) => place + 1);
const results = Array.from({ length: runs }, () => oral(m, 0, 1, lieutenants));
console.log(results[runs - 1].join(''));
