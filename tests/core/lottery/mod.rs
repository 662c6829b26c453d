//! The tests of the lottery.

mod attack_obstacles;
mod ending;
mod theory;
