//! Small random scenarios of the built-in algorithms. The values of each choice come from the table
//! of parameters, so a new strategy or variant is covered without a change here.

use bivouac::Tick;

use crate::support::scenarios::{Pick, choices};

/// How many random scenarios a long run tries for each relation.
pub(super) const SCENARIOS: u32 = 2_000;

pub(super) const ALGORITHMS: [&str; 8] =
    ["om", "om-all", "sm", "majority", "neighbours", "ben-or", "gossip", "lottery"];

/// The size of the smallest torus. All other scenarios have fewer nodes.
const TORUS_NODES: u32 = 9;

/// Draws the parts of one scenario. All times are fractions of the message delay, so the same seed
/// gives the same scenario in any unit of time.
pub(super) struct Generator {
    pub(super) pick: Pick,
    pub(super) n: u32,
    /// The message delay in ticks; a multiple of 10.
    pub(super) delay: Tick,
    algorithm: &'static str,
    seed: u64,
    /// False after a scenario with random turns.
    has_timers: bool,
    /// The schedule entries that choose the winners of a lottery with `draw=manual`.
    wins: Vec<String>,
}

impl Generator {
    pub(super) fn new(algorithm: &'static str, seed: u64) -> Self {
        let mut pick = Pick::new(seed);
        let has_graph = matches!(algorithm, "neighbours" | "gossip" | "lottery");
        let n = if has_graph && seed % 11 == 3 { TORUS_NODES } else { pick.between(3, 7) };
        Self { n, pick, delay: 10_000, algorithm, seed, has_timers: true, wins: Vec::new() }
    }

    /// A scenario with perhaps some faulty nodes, and no other faults. Only a lottery with
    /// `draw=manual` has a schedule.
    pub(super) fn scenario(&mut self) -> String {
        let Self { algorithm, n, delay, seed, .. } = *self;
        let count = self.pick.between(0, n / 2);
        let faulty = self.pick.ids(n, count);
        let strategy = self.pick.one_of(choices(algorithm, "strategy"));
        let own = match algorithm {
            "om" => self.choose(&["order", "rule", "tie", "messengers"]),
            "om-all" => String::new(),
            "sm" => self.choose(&["order"]),
            "majority" => self.choose(&["rule", "tie"]) + self.counts() + "&rounds=30",
            "neighbours" => {
                self.choose(&["rule", "tie", "update", "own_vote"])
                    + &self.graph()
                    + self.counts()
                    + self.pick.one_of(&["", "", "", "", "", "&noise=0.2"])
                    + self.pick.one_of(&["", "", "", "", "&sample=1", "&sample=3"])
                    + "&rounds=30"
            }
            "ben-or" => self.choose(&["variant", "coin"]) + self.counts() + "&rounds=6",
            "gossip" => self.choose(&["gossip", "client", "signatures"]) + &self.graph() + "&ttl=2",
            _ => self.lottery(strategy),
        };
        self.has_timers = !own.contains("update=random");
        format!(
            "v=2&alg={algorithm}&n={n}&faulty={faulty}&strategy={strategy}{own}&delay={delay}us&seed={seed}"
        )
    }

    fn lottery(&mut self, strategy: &str) -> String {
        let client = if strategy == "private" { String::new() } else { self.choose(&["client"]) };
        let mut variant = self.choose(&["draw"]) + &self.graph();
        if variant.contains("draw=manual") {
            self.choose_winners();
            variant += &format!("&schedule={}", self.wins.join(","));
        }
        let confirmations = self.pick.between(1, 3);
        let gossip = self.pick.one_of(&["flood", "flood", "push&ttl=1", "direct"]);
        let power: Vec<_> = (0..self.n).map(|_| self.pick.one_of(&["1", "2", "9"])).collect();
        format!(
            "{client}{variant}&gossip={gossip}&power={}&confirmations={confirmations}\
             &head_start={}&blocks=10&block_time={}us",
            power.join(","),
            self.pick.between(0, confirmations),
            self.delay * Tick::from(self.pick.between(2, 10)),
        )
    }

    /// Chooses winners within 40 message delays. Each later [`Self::schedule`] includes them.
    pub(super) fn choose_winners(&mut self) {
        let count = self.pick.between(1, 12);
        let win = |_| format!("win-{}-at-{}us", self.pick.between(0, self.n - 1), self.time(40));
        self.wins = (0..count).map(win).collect();
    }

    fn graph(&mut self) -> String {
        let kinds = choices(self.algorithm, "graph").iter().copied();
        let fitting: Vec<_> =
            kinds.filter(|&it| (it == "torus") == (self.n == TORUS_NODES)).collect();
        format!("&graph={}", self.pick.one_of(&fitting))
    }

    fn counts(&mut self) -> &'static str {
        self.pick.one_of(&["", "", "", "&counts=2", "&counts=3"])
    }

    /// A random value for each of `keys`, such as `&rule=flat&tie=first`.
    fn choose(&mut self, keys: &[&str]) -> String {
        let setting =
            |key: &&str| format!("&{key}={}", self.pick.one_of(choices(self.algorithm, key)));
        keys.iter().map(setting).collect::<Vec<_>>().concat()
    }

    /// The setting `schedule` with one to three faults of any kind, which begin within so many
    /// message `delays`.
    pub(super) fn schedule(&mut self, delays: u32) -> String {
        let count = self.pick.between(1, 3);
        let entries: Vec<_> = (0..count).map(|_| self.fault(delays)).collect();
        format!("schedule={}", [entries, self.wins.clone()].concat().join(","))
    }

    fn fault(&mut self, delays: u32) -> String {
        let node = self.pick.between(0, self.n - 1);
        let other = (node + self.pick.between(1, self.n - 1)) % self.n;
        let begin = self.time(delays);
        let end = begin + self.time(delays);
        let number = self.pick.between(1, 8);
        let is_vote = matches!(self.algorithm, "majority" | "neighbours");
        let value = if is_vote { self.pick.one_of(&["a", "b"]) } else { "a" };
        let messages = match self.pick.between(0, 3) {
            0 => format!("{node}-to-{other}-from-{begin}us"),
            1 => format!("{node}-to-{other}-from-{begin}us-until-{end}us"),
            2 if is_vote => format!("{node}-to-{other}-round-{number}"),
            _ => format!("{node}-to-{other}-msg-{number}"),
        };
        match self.pick.between(0, 13) {
            0 => format!("crash-{node}-at-{begin}us"),
            1 => format!("crash-{node}-at-{begin}us,restart-{node}-at-{end}us"),
            2 => format!("isolate-{node}-at-{begin}us,heal-at-{end}us"),
            3 => format!("cut-{node}-from-{other}-at-{begin}us"),
            4 => format!("corrupt-{node}-at-{begin}us"),
            5 => format!("restore-{node}-at-{begin}us"),
            6 => format!("corrupt-{node}-at-{begin}us,restore-{node}-at-{end}us"),
            7 if self.has_timers => format!("timeout-{node}-at-{begin}us"),
            8 => format!("crash-{node}-to-{other}-msg-{number}"),
            9 => format!("delay-{messages}-by-{begin}us"),
            10 => format!("duplicate-{messages}-by-{begin}us"),
            11 => format!("alter-{messages}-says-{value}"),
            12 if is_vote => format!("inject-{node}-to-{other}-round-1-says-{value}-at-{begin}us"),
            _ => format!("drop-{messages}"),
        }
    }

    /// A positive number of ticks, up to so many message `delays`.
    fn time(&mut self, delays: u32) -> Tick {
        self.delay / 10 * Tick::from(self.pick.between(1, 10 * delays))
    }
}
