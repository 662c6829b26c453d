//! The tests of the lottery.

mod attack_obstacles;
mod chosen_winners;
mod ending;
mod theory;
