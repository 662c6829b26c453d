//! The tests of the lottery.

mod attack_obstacles;
mod chosen_winners;
mod early_end;
mod ending;
mod theory;
