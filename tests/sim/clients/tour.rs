//! The client that goes through the rare requests, in a random order and beside the other clients.
//!
//! Each story ends at its first unacknowledged request, and then returns `None`.

use std::time::Duration;

use super::{Client, accounts, maintenance};

const STORIES: u64 = 34;
/// The longest pause between two stories, in milliseconds.
const PAUSE_MS: u64 = 200;

impl Client {
    pub(crate) async fn tour(mut self) {
        let mut stories: Vec<u64> = (0..STORIES).collect();
        if self.clients.plan.is_tour {
            self.tour_common_stories().await;
            for story in stories {
                self.rare_story(story).await;
            }
        } else {
            self.rng.shuffle(&mut stories);
            for story in stories.into_iter().cycle() {
                tokio::time::sleep(Duration::from_millis(self.rng.below(PAUSE_MS))).await;
                if self.clients.is_closing() {
                    break;
                }
                self.switch();
                self.rare_story(story).await;
            }
        }
        *self.clients.left.lock() += 1;
    }

    /// The stories that other clients choose at random, where there are no other clients.
    async fn tour_common_stories(&mut self) {
        for story in 0..accounts::STORIES {
            self.account(story).await;
        }
        for story in 0..maintenance::STORIES {
            self.maintenance(story).await;
        }
        self.remove_a_private_space(true).await;
    }

    async fn rare_story(&mut self, story: u64) -> Option<()> {
        match story {
            0 => self.set_retention().await,
            1 => self.import_members_and_bookings().await,
            2 => self.import_desks().await,
            3 => self.invite_in_vain().await,
            4 => self.upload_images().await,
            5 => self.sign_in_through_provider().await,
            6 => self.store_acme_records().await,
            7 => self.rotate_data_key().await,
            8 => self.rotate_signing_and_webhook_keys().await,
            9 => self.rotate_desk_codes().await,
            10 => self.walk_in().await,
            11 => self.wait_for_a_desk().await,
            12 => self.lend_a_desk().await,
            13 => self.book_and_cancel_several().await,
            14 => self.change_config().await,
            15 => self.undo_and_change_time_zone().await,
            16 => self.share_allowances().await,
            17..22 => self.meeting_story(story - 17).await,
            22 => self.correct_closed_month().await,
            23 => self.hand_over_a_desk().await,
            24 => self.join_and_leave().await,
            25 => self.keep_local_times().await,
            26 => self.book_anyway().await,
            27 => self.sell_extras().await,
            28 => self.book_at_a_rate().await,
            29 => self.invoice_in_sequence().await,
            30 => self.teach_a_class().await,
            31 => self.undo_a_block().await,
            32 => self.close_for_a_holiday().await,
            _ => self.suspend_by_old_command().await,
        }
    }
}
