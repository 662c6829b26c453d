//! Interactive consistency gives the same results as a short model, for all lies of one peer.

use bivouac::Run;

use crate::support::long;

/// Some peers with value 0 or 1, one of them a liar.
#[derive(Debug)]
struct Peers {
    inputs: Vec<usize>,
    liar: usize,
    /// The lies: about whom, to whom, and the value.
    lies: Vec<(usize, usize, usize)>,
}

impl Peers {
    /// The case with this number. Its bits are the values of the peers and the lies.
    fn new(n: usize, liar: usize, case: usize) -> Self {
        let bit = |index: usize| case >> index & 1;
        let pairs = (0..n).flat_map(|about| (0..n).map(move |to| (about, to)));
        let words = pairs.filter(|&(about, to)| to != liar && to != about);
        let lies = words.zip(n..).map(|((about, to), index)| (about, to, bit(index))).collect();
        Self { inputs: (0..n).map(bit).collect(), liar, lies }
    }

    fn is_honest(&self) -> impl Iterator<Item = usize> {
        (0..self.inputs.len()).filter(|&peer| peer != self.liar)
    }

    /// What `from` says to `to` about the value of `about`.
    fn says(&self, from: usize, about: usize, to: usize) -> usize {
        if from == self.liar {
            let lie = self.lies.iter().find(|lie| (lie.0, lie.1) == (about, to));
            return lie.expect("a value for everybody else").2;
        }
        if from == about { self.inputs[from] } else { self.says(about, about, from) }
    }

    /// The values of all peers, as `me` knows them at the end.
    fn list(&self, me: usize) -> Vec<usize> {
        let others = |about| (0..self.inputs.len()).filter(move |&from| from != me && about != me);
        let value = |about| {
            if about == me {
                return self.inputs[me];
            }
            majority(others(about).map(|from| self.says(from, about, me)))
        };
        (0..self.inputs.len()).map(value).collect()
    }

    fn scenario(&self) -> String {
        let letter = |value: usize| ["a", "b"][value];
        let inputs: Vec<_> = self.inputs.iter().map(|&value| letter(value)).collect();
        let lies = self.lies.iter().map(|&(about, to, value)| {
            let step = if about == self.liar { "1-1".into() } else { format!("2-{}", about + 1) };
            format!("{step}-{}-{to}-{}", self.liar, letter(value))
        });
        let (n, lies) = (inputs.len(), lies.collect::<Vec<_>>().join("."));
        let inputs = inputs.join(".");
        format!("v=1&alg=consistency&n={n}&bad={}&inputs={inputs}&say={lies}", self.liar)
    }

    /// Runs the scenario and compares. Returns whether all loyal peers know the same values.
    fn agree(&self) -> bool {
        let text = self.scenario();
        let report = Run::begin(&text).expect("a scenario").finish().report();
        for me in self.is_honest() {
            let decision = ["a", "b"][majority(self.list(me).into_iter())];
            assert_eq!(report.decisions[me], Some(decision.into()), "peer {me} of {text}");
        }
        let lists: Vec<_> = self.is_honest().map(|me| self.list(me)).collect();
        lists.iter().all(|list| *list == lists[0])
    }
}

/// The more common value, or 0 in a tie.
fn majority(votes: impl Iterator<Item = usize> + Clone) -> usize {
    usize::from(2 * votes.clone().sum::<usize>() > votes.count())
}

#[test]
fn four_peers_know_the_same_values_whatever_one_of_them_says() {
    let all = 1 << (4 + 9);
    let step = all / long::cases(all as u32) as usize;
    for liar in 0..4 {
        for case in (liar..all).step_by(step) {
            let peers = Peers::new(4, liar, case);
            assert!(peers.agree(), "{}", peers.scenario());
            let list = peers.list((liar + 1) % 4);
            assert!(peers.is_honest().all(|peer| list[peer] == peers.inputs[peer]), "{peers:?}");
        }
    }
}

#[test]
fn one_liar_among_three_can_make_the_others_disagree() {
    let parted = (0..1 << (3 + 4)).filter(|&case| !Peers::new(3, 2, case).agree()).count();
    assert!(parted > 0);
}
