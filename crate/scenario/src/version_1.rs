//! Converts a scenario from version 1 of the format to version 2, so that old links still open. No
//! other module knows the old keys.
//!
//! Version 1 separated list items with dots, and gave times in ticks and shares in thousandths.
//! Anything that cannot be converted is left unchanged, and the version 2 parser then reports it.

use crate::pairs::first_line;
use crate::param_reader::choose_faulty_ids;
use crate::schedule::split_entries;
use crate::text::{Pair, escape, unescape};
use crate::units::{millionths_text, time_text};
use crate::{Allowed, Notice, P2PSIMPY, ParamType};
use bivouac_sim::NodeId;
use bivouac_sim::network::topology::client_draws;
use bivouac_sim::sorting::sort_by_number;

/// Each version 1 key with the version 2 key that replaces it.
#[rustfmt::skip]
const RENAMED_KEYS: &[(&str, &str)] = &[
    ("bad", "faulty"), ("t_pm", "t"), ("pick", "faulty"), ("adv", "strategy"), ("do", "schedule"),
    ("say", "schedule"), ("part", "schedule"), ("down_list", "schedule"), ("topo", "graph"),
    ("p_pm", "p"), ("p_ppm", "p"), ("topo_seed", "graph_seed"), ("jitter_pm", "jitter"),
    ("loss_pm", "loss"), ("loc", "network"), ("lat", "latency"), ("places", "regions"),
    ("downtime", "churn"), ("timeout", "until"), ("end", "stop"), ("after", "stable"),
    ("promise", "problem"), ("sign", "signatures"), ("domain", "values"), ("share_pm", "shares"),
    ("mode", "variant"), ("pull_every", "interval"), ("produce_count", "payments"),
    ("clients", "client"), ("mine", "draw"), ("mine_mean", "block_time"), ("ship", "confirmations"),
    ("confirm", "confirmations"), ("follow_pm", "gamma"), ("follow", "gamma"),
    ("block_fanout", "fanout"), ("block_ttl", "ttl"), ("hello", "network"), ("validate", "network"),
];

/// The version 1 keys that have no equivalent in version 2.
#[rustfmt::skip]
const REMOVED_KEYS: &[&str] = &[
    "then", "then_adv", "then_m", "then_f", "then_rounds", "order_seed", "links", "rewire_pm",
    "attach", "bandwidth", "bandwidth_sd", "ping_every", "silence", "known", "down_after",
    "down_after_sd", "up", "up_sd", "down", "down_sd", "part_from", "part_to", "pull_after",
    "pull_after_sd", "ties", "produce_from", "produce_every", "produce_fanout", "balance",
    "overdraft", "mine_sd", "valid", "block_max", "shop", "lead", "give_up", "copies", "receipts",
];

/// Renamed values, as `(version 1 key, old value, new value)`.
#[rustfmt::skip]
const RENAMED_VALUES: &[(&str, &str, &str)] = &[
    ("alg", "benor", "ben-or"), ("adv", "scripted", "honest"), ("adv", "cell", "course"),
    ("order", "a", "attack"), ("order", "r", "retreat"), ("topo", "er", "random"),
    ("stop", "oracle", "agreed"), ("stop", "local", "decided"), ("mode", "a", "crash"),
    ("mode", "b", "byzantine"), ("mode", "seed", "course"), ("client", "plain", "honest"),
    ("mine", "slot", "slots"), ("promise", "unanimous", "consensus"),
    ("promise", "sender", "broadcast"), ("promise", "order", "generals"),
    ("promise", "any", "agreement"), ("loc", "course", P2PSIMPY), ("loc", "none", "ideal"),
    ("loc", "list", "ideal"), ("downtime", "random", "0.2"), ("downtime", "none", "0"),
    ("downtime", "list", "0"), ("pick", "last", ""),
];

/// The library algorithms whose Python programs have changed since version 1, so their runs may
/// differ.
const REWRITTEN_PROGRAMS: &[&str] =
    &["ben-or", "consistency", "missing-line", "raft", "signed-messages"];

/// The hint for a version 1 key that appears in a version 2 text: its new name, or that it was
/// removed. Returns `None` if `key` is not a version 1 key.
pub(crate) fn rename_hint(key: &str) -> Option<Allowed> {
    let renamed =
        RENAMED_KEYS.iter().find(|(old, _)| *old == key).map(|&(_, to)| Allowed::Renamed { to });
    renamed.or(REMOVED_KEYS.contains(&key).then_some(Allowed::Nothing))
}

/// Returns whether the pairs are in version 1. Early links also had a rules version `e`, which is
/// removed here together with their checksum.
pub(crate) fn is_version_1(pairs: &mut Vec<Pair>) -> bool {
    let is_version_1 = pairs.first() == Some(&("v", "1"));
    if is_version_1 && pairs.iter().any(|(key, _)| *key == "e") {
        pairs.retain(|(key, _)| !["e", "c"].contains(key));
    }
    is_version_1
}

/// Converts version 1 pairs to a version 2 text. If the run may differ from the original, this adds
/// a notice that lists the affected settings.
pub(crate) fn convert_to_version_2(pairs: &[Pair], notices: &mut Vec<Notice>) -> String {
    let pairs = pairs[1..].iter().filter(|(key, raw)| *key != "c" && !raw.is_empty());
    let pairs = pairs.map(|&(key, raw)| (key, raw.into())).collect();
    let mut conversion = Conversion { pairs, differences: Vec::new() };
    let algorithm = conversion.convert_algorithm();
    conversion.graph(&algorithm);
    if ["gossip", "lottery"].contains(&&*algorithm) {
        conversion.convert_payments(algorithm == "lottery");
    }
    // With `tie=random`, version 1 kept a vote running after its state had stopped changing, so the
    // converted run may differ. List the setting in the warning about differences.
    if conversion.get("tie") == Some("random") && algorithm != "om" {
        conversion.differences.push("tie=random".into());
    }
    conversion.convert_schedule(&algorithm);
    for key in REMOVED_KEYS.iter().chain(&["clients"]) {
        conversion.drop_unless(key, "", &[""]);
    }
    if !conversion.differences.is_empty() {
        notices.push(Notice::Converted { differences: conversion.differences });
    }
    let new = conversion
        .pairs
        .iter()
        .map(|(key, raw)| convert_pair(key, raw))
        .filter(|it| !it.ends_with('='));
    new.fold("v=2".into(), |text, pair| format!("{text}&{pair}"))
}

/// Converts one version 1 pair to `key=value` in version 2, for all changes that do not depend on
/// other keys.
fn convert_pair(key: &str, raw: &str) -> String {
    let share =
        |factor: u64| raw.parse::<u32>().ok().map(|it| millionths_text(u64::from(it) * factor));
    let value = match key {
        "delay" | "timeout" | "until" | "deadline" | "at" | "pull_every" | "mine_mean" => {
            Some(time(raw))
        }
        "t_pm" if raw == "1000" => Some("1.0".into()),
        "t_pm" | "p_pm" | "jitter_pm" | "loss_pm" | "follow_pm" => share(1_000),
        "p_ppm" => share(1),
        "domain" if raw.parse::<i64>().is_ok() => Some(format!("[{raw}]")),
        "inputs" | "domain" if unescape(raw).is_some_and(|list| list.starts_with('[')) => None,
        "bad" | "trusted" | "edges" | "inputs" | "domain" | "share_pm" | "power" | "places"
        | "names" => Some(raw.replace(',', "%2C").replace('.', ",")),
        "py" => unescape(raw).map(|text| escape(&convert_program(&text))),
        _ => RENAMED_VALUES.iter().find(|it| (it.0, it.1) == (key, raw)).map(|it| it.2.into()),
    };
    let key = RENAMED_KEYS.iter().find(|(old, _)| *old == key).map_or(key, |(_, new)| new);
    format!("{key}={}", value.as_deref().unwrap_or(raw))
}

fn time(ticks: &str) -> String {
    ticks.parse().map_or_else(|_| ticks.into(), time_text)
}

/// Converts the settings in the `# bivouac:` line of a Python program to version 2.
fn convert_program(text: &str) -> String {
    let old =
        first_line(text).split_whitespace().filter_map(|word| Some((word, word.split_once('=')?)));
    old.fold(text.into(), |text, (word, (key, raw))| {
        text.replacen(word, &convert_pair(key, raw), 1)
    })
}

/// The state of a conversion: the version 1 pairs being rewritten, and the settings found so far
/// that version 2 cannot reproduce exactly (`differences`).
struct Conversion<'a> {
    pairs: Vec<(&'a str, String)>,
    differences: Vec<String>,
}

impl<'a> Conversion<'a> {
    fn get(&self, key: &str) -> Option<&str> {
        self.pairs.iter().find(|pair| pair.0 == key).map(|pair| &*pair.1)
    }

    fn number(&self, key: &str) -> Option<u64> {
        self.get(key)?.parse().ok()
    }

    fn n(&self) -> u32 {
        self.number("n").map_or(1, |n| n.clamp(1, crate::params::NODES_MAX) as u32)
    }

    /// Removes `key` and returns its value, or the version 1 `default` if the key is missing.
    fn take(&mut self, key: &str, default: &str) -> String {
        let index = self.pairs.iter().position(|pair| pair.0 == key);
        index.map_or_else(|| default.into(), |index| self.pairs.remove(index).1)
    }

    fn set(&mut self, key: &'a str, value: &str) {
        self.take(key, "");
        self.pairs.push((key, value.into()));
    }

    /// Sets `key` to its version 1 `default` if it is missing, and returns the key's value.
    fn set_default(&mut self, key: &'a str, default: &str) -> String {
        let value = self.take(key, default);
        self.set(key, &value);
        value
    }

    /// Removes a key that version 2 lacks. Unless its value (or else `default`) is one of `same`,
    /// the run may change, so the setting is listed in the warning to the user. If the link did not
    /// set the key, the warning names the algorithm instead.
    fn drop_unless(&mut self, key: &str, default: &str, same: &[&str]) {
        let is_given = self.get(key).is_some();
        let value = self.take(key, default);
        if same.contains(&&*value) {
            return;
        }
        if is_given {
            self.add_difference(format!("{key}={}", crate::labels::sanitize(&value, 20)));
        } else {
            self.add_difference(format!("alg={}", self.get("alg").unwrap_or_default()));
        }
    }

    /// Records a setting that version 2 cannot reproduce, unless it is already listed.
    fn add_difference(&mut self, difference: String) {
        if !self.differences.contains(&difference) {
            self.differences.push(difference);
        }
    }

    /// Sets `key` to `nearest`, the closest value that version 2 supports, and lists the old value
    /// in the warning that the converted run may differ.
    fn replace_with_nearest(&mut self, key: &'a str, nearest: &str) {
        self.drop_unless(key, "", &[""]);
        self.set(key, nearest);
    }

    /// Converts the settings that select the algorithm, and resolves pairs of old keys that became
    /// one key in version 2. Returns the algorithm's name in version 1.
    fn convert_algorithm(&mut self) -> String {
        let name = self.get("alg").unwrap_or_default().to_owned();
        if let Ok(receipts @ 1..) = self.take("receipts", "0").parse::<u64>() {
            self.pairs.retain(|(key, _)| {
                !["m", "order", "rule", "tie", "adv", "messengers"].contains(key)
            });
            self.replace_with_nearest("alg", "two-generals");
            self.set("rounds", &receipts.saturating_add(1).to_string());
        } else if name == "om" && self.get("adv") == Some("random") {
            self.set("adv", "equivocate");
        } else if REWRITTEN_PROGRAMS.contains(&&*name) {
            self.replace_with_nearest("alg", &name);
        }
        // In version 1, a message could make several hops in one round, so programs with rounds may
        // differ.
        if self.get("py").is_some_and(|program| program.contains("end_round")) {
            self.differences.push("end_round".into());
        }
        // In each of these pairs of keys, the first one overrode the second in version 1.
        for (first, second) in
            [("problem", "promise"), ("domain", "values"), ("p_ppm", "p_pm"), ("bad", "pick")]
        {
            if self.get(first).is_some() {
                self.take(second, "");
            }
        }
        if self.get("stop") == Some("local") {
            self.drop_unless("after", "0", &["0"]);
        } else {
            self.take("stable", "");
        }
        if self.get("then").is_some() {
            self.take("py", "");
            self.drop_unless("then", "", &["none"]);
        }
        name
    }

    fn graph(&mut self, algorithm: &str) {
        let n = u64::from(self.n());
        let was_random = ["neighbours", "gossip", "lottery"].contains(&algorithm);
        let kind = self.set_default("topo", if was_random { "er" } else { "" });
        let edges = self.take("edges", "");
        let star = (1..n).map(|leaf| format!("0-{leaf}")).collect::<Vec<_>>().join(".");
        let links = match &*kind {
            "edges" | "star" if n > 1 && (kind == "star" || !edges.is_empty()) => {
                self.take("topo", "");
                return self.set("edges", if kind == "star" { &star } else { &edges });
            }
            "edges" | "star" => 0,
            "ws" => return self.replace_with_nearest("topo", "regular"),
            "gnm" => self.number("links").unwrap_or(2 * n),
            "ba" => self.number("attach").unwrap_or(2).saturating_mul(n),
            _ => return,
        };
        if links > 0 {
            self.replace_with_nearest("topo", "er");
        } else {
            self.set("topo", "er");
        }
        self.take("p_ppm", "");
        self.set(
            "p_pm",
            &(links.saturating_mul(2_000) / (n * n - n).max(1)).min(1_000).to_string(),
        );
    }

    /// Converts the settings of gossip and the lottery. Many settings of their network and client
    /// became constants in version 2.
    fn convert_payments(&mut self, is_lottery: bool) {
        let is_course = self.get("loc") == Some("course");
        let for_network = |ideal, course| [if is_course { course } else { ideal }];
        let service = self.set_default("gossip", if is_lottery { "push" } else { "pull" });
        self.set_default("until", if is_lottery { "60s" } else { "5.2s" });
        self.drop_unless("hello", if is_lottery { "off" } else { "on" }, &for_network("off", "on"));
        self.drop_unless("bandwidth", "50", &["free"]);
        if service.contains("pull") || service.contains("uniform") || service == "ranged" {
            self.set_default("pull_every", "500ms");
        }
        let is_read = ["pull", "push_pull"].contains(&&*service);
        self.drop_unless(
            "known",
            "sent",
            &for_network("sent", if is_read { "live" } else { "sent" }),
        );
        let client = self.convert_client(is_course, is_lottery);
        let is_signed = self.take("sign", "on") == "on";
        let rejects = is_signed && self.get("validate").is_none_or(|it| it == "on");
        let validation = if rejects || is_lottery {
            "on"
        } else if client == "plain" {
            "skip"
        } else {
            "off"
        };
        self.drop_unless("validate", "on", &for_network("skip", validation));
        if self.get("downtime") == Some("random") && !is_course {
            self.replace_with_nearest("downtime", "random");
        }
        self.convert_latency();
        if is_lottery {
            return self.lottery(&service, client != "none");
        }
        self.set("sign", if rejects { "on" } else { "off" });
        for key in [
            "mine",
            "mine_mean",
            "power",
            "winners",
            "leader",
            "block_fanout",
            "block_ttl",
            "confirm",
            "ship",
            "blocks",
        ] {
            self.take(key, "");
        }
    }

    /// Converts the settings of the client that makes payments, and returns the kind of client.
    fn convert_client(&mut self, is_course: bool, is_lottery: bool) -> String {
        if self.get("clients") == Some("0") || self.get("produce_count") == Some("0") {
            self.pairs.retain(|(key, _)| !key.starts_with("produce_") && *key != "ties");
            self.drop_unless("clients", "1", &["0", if is_course { "" } else { "1" }]);
            self.set("client", "none");
        } else {
            self.drop_unless("clients", "1", &["1"]);
            self.set_default("produce_count", "65535");
        }
        let mut kind = self.set_default("client", "conflicting");
        if is_lottery && self.get("adv") == Some("private") && kind != "plain" {
            self.replace_with_nearest("client", "plain");
            kind = "plain".into();
        }
        if kind != "none" {
            let seed = self.number("topo_seed").or(self.number("seed")).unwrap_or(1);
            let has_distinct_links = self.n() == 1 || client_draws(self.n(), 2, seed).len() == 2;
            let links = if is_course {
                "6"
            } else if kind == "plain" {
                "1"
            } else if has_distinct_links {
                "2"
            } else {
                ""
            };
            self.drop_unless("ties", "6", &[links]);
            self.drop_unless("produce_from", "1000000", &[if is_course { "1000000" } else { "0" }]);
            let may_overdraw = is_course && kind != "plain";
            self.drop_unless(
                "overdraft",
                "refused",
                &[if may_overdraw { "original" } else { "refused" }],
            );
        }
        kind
    }

    fn lottery(&mut self, service: &str, has_client: bool) {
        // No converted lottery gives the same run as before: in version 1, miners stopped at the
        // height `blocks`, and fetched missing blocks in another way. So always warn.
        self.add_difference("alg=lottery".into());
        self.set_default("mine_mean", "1500000");
        if self.get("mine") == Some("normal") {
            let fifth = self.number("mine_mean").map(|mean| (mean / 5).to_string());
            self.drop_unless("mine_sd", "300000", &[&fifth.unwrap_or_default()]);
        }
        if let Some("two_blocks" | "censor") = self.get("adv") {
            self.replace_with_nearest("adv", "honest");
        }
        // In version 2, payments and blocks share one fanout and one time to live.
        for (key, default, block_key, block_default) in
            [("fanout", "3", "block_fanout", "6"), ("ttl", "4", "block_ttl", "3")]
        {
            let value = self.take(block_key, block_default);
            let payment_value = self.take(key, default);
            if !["flood", "direct"].contains(&service) {
                self.set(key, &payment_value);
                self.drop_unless(
                    key,
                    "",
                    &[if has_client || service != "push" { &value } else { &payment_value }],
                );
                self.set(key, &value);
            }
        }
        // In version 2 the merchant ships once a payment is confirmed, so `ship` and `confirm`
        // merge. Only the double-spend attack depends on `ship`.
        let is_private = self.get("adv") == Some("private");
        let (merged_key, other) =
            if is_private { ("ship", "confirm") } else { ("confirm", "ship") };
        let depth = self.take(merged_key, if is_private { "2" } else { "6" });
        self.drop_unless(other, if is_private { "6" } else { &depth }, &[&depth]);
        self.set("confirm", &depth);
    }

    /// Converts the round-trip distributions in `lat` to fixed latencies of half their mean. The
    /// client's region is dropped.
    fn convert_latency(&mut self) {
        let trips = self.take("lat", "");
        let trips: Vec<Vec<u64>> = trips
            .split('.')
            .map(|trip| trip.split('-').filter_map(|it| it.parse().ok()).collect())
            .collect();
        let one_way = |(from, to): (u64, u64)| {
            let trip = trips
                .iter()
                .find(|it| it.starts_with(&[from, to]) || it.starts_with(&[to, from]))?;
            let nanoseconds = match trip[2..] {
                [shape, least, scale] => {
                    least.saturating_add(scale / (shape / 1_000_000).saturating_sub(1).max(1))
                }
                _ => *trip.get(2)?,
            };
            Some(time_text((nanoseconds / 2_000).max(1)))
        };
        let count = trips.iter().filter(|it| it.len() > 2 && it[0] == it[1]).count().min(16) as u64;
        let table = (0..count * count).filter_map(|index| one_way((index / count, index % count)));
        self.set("lat", &table.collect::<Vec<_>>().join(","));
        let places = self.take("places", "");
        self.set(
            "places",
            &places.split('.').take(self.n() as usize).collect::<Vec<_>>().join("."),
        );
        if count > 0 || !places.is_empty() {
            self.replace_with_nearest("loc", if count > 0 { "list" } else { "course" });
        }
    }

    /// Merges the four version 1 keys for faults (`do`, `say`, `part`, `down_list`) into one
    /// schedule.
    fn convert_schedule(&mut self, algorithm: &str) {
        let mut faulty = self.initially_faulty();
        let mut list = |key| unescape(&self.take(key, "")).unwrap_or_default();
        let [old, lies, side, offline] = ["do", "say", "part", "down_list"].map(&mut list);
        let mut old: Vec<&str> = split_entries(&old, '.').filter(|it| !it.is_empty()).collect();
        sort_by_number(&mut old, |entry| {
            let tick = entry.split('-').next().and_then(|tick| tick.parse::<u64>().ok());
            // Entries without a tick come first.
            tick.map_or(0, |tick| tick.saturating_add(1))
        });
        let mut new: Vec<String> =
            old.iter().map(|it| convert_entry(it, algorithm, &mut faulty)).collect();
        // In version 1, a scripted lie had no effect while its sender was honest.
        if !lies.is_empty() && old.iter().any(|entry| entry.contains("-turn-")) {
            self.differences.push("say".into());
        }
        for lie in lies.split_terminator('.') {
            new.push(match convert_message(&lie.split('-').collect::<Vec<_>>(), algorithm) {
                Some((link, "x")) => format!("drop-{link}"),
                Some((link, value)) => format!("alter-{link}-says-{value}"),
                None => lie.into(),
            });
        }
        if !side.is_empty() {
            self.differences.push("part".into());
            let [from, to] =
                [("part_from", "1s"), ("part_to", "3s")].map(|it| time(&self.take(it.0, it.1)));
            new.push(format!("isolate-{}-at-{from},heal-at-{to}", side.replace('.', "-")));
        }
        self.differences.extend((!offline.is_empty()).then(|| "down_list".into()));
        for period in offline.split_terminator('.') {
            let [node, from, to] = period.split('-').collect::<Vec<_>>()[..] else { continue };
            new.push(format!("crash-{node}-at-{},restart-{node}-at-{}", time(from), time(to)));
        }
        self.set("do", &crate::text::escape_schedule(&new.join(",")));
    }

    /// The nodes that are faulty at the start.
    fn initially_faulty(&self) -> Vec<NodeId> {
        if let Some(ids) = self.get("bad") {
            return ids.split('.').filter_map(|id| id.parse().ok()).collect();
        }
        let t = ["t", "t_pm"].into_iter().find_map(|key| Some(convert_pair(key, self.get(key)?)));
        let t = t.and_then(|pair| {
            ParamType::Count { max: u32::MAX }.read("t", &pair["t=".len()..], None).ok()
        });
        choose_faulty_ids(
            self.n(),
            t.as_ref(),
            self.get("pick") == Some("random"),
            self.number("seed").unwrap_or(1),
        )
    }
}

/// Converts one entry of `do`, the fault schedule of version 1. `faulty` lists the nodes that are
/// Byzantine so far, and is updated if the entry switches a node between honest and Byzantine.
fn convert_entry(old: &str, algorithm: &str, faulty: &mut Vec<NodeId>) -> String {
    let (head, payload) = old.split_at(old.find('(').unwrap_or(old.len()));
    let words: Vec<&str> = head.split('-').collect();
    let timed =
        |words: String| format!("{words}-at-{}", time(head.split('-').next().unwrap_or_default()));
    let new = match words[..] {
        [
            verb @ ("crash" | "drop" | "delay" | "duplicate" | "alter"),
            from,
            to,
            count,
            ref rest @ ..,
        ] => {
            let rest = match (verb, rest) {
                (_, []) => String::new(),
                ("crash", _) => format!("-reaching-{}", rest.join("-")),
                ("alter", _) => format!("-says-{}", rest[0]),
                _ => format!("-by-{}", time(rest[0])),
            };
            format!("{verb}-{from}-to-{to}-msg-{count}{rest}")
        }
        [_, "turn", node] => {
            let id = node.parse().unwrap_or(NodeId::MAX);
            let was_faulty = faulty.extract_if(.., |other| *other == id).count() > 0;
            faulty.extend((!was_faulty).then_some(id));
            timed(format!("{}-{node}", if was_faulty { "restore" } else { "corrupt" }))
        }
        [_, "inject", ref rest @ ..]
            if let Some((link, value)) = convert_message(rest, algorithm) =>
        {
            timed(format!("inject-{link}-says-{value}"))
        }
        [_, "cut", one, other] => timed(format!("cut-{one}-from-{other}")),
        [_, "partition", ref side @ ..] => timed(format!("isolate-{}", side.join("-"))),
        [_, "fire", node] => timed(format!("timeout-{node}")),
        _ => timed(words[1..].join("-")),
    };
    new + payload
}

/// Converts a version 1 message reference, given by path or by round and phase, into a version 2
/// selector and the message's value.
fn convert_message<'a>(words: &[&'a str], algorithm: &str) -> Option<(String, &'a str)> {
    let [name @ .., from, to, value] = words else { return None };
    let which = match (algorithm, name) {
        ("om", [] | [_]) => format!("round-{}", name.len() + 1),
        ("om", _) => format!("via-{}-{from}", name.join("-")),
        ("majority" | "neighbours", [round, "1"]) => format!("round-{round}"),
        (_, [round, phase]) => format!("round-{round}-phase-{phase}"),
        _ => return None,
    };
    Some((format!("{from}-to-{to}-{which}"), value))
}
