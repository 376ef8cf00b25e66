//! The kinds of findings, with their severities and remedies.

use super::{COPY_IN_USE, MAIL_OUTAGE, REPAIRED, Severity, WAITING_TO_JOIN, WAITING_TO_REPAIR};

/// Each kind of finding, with its severity and its remedy.
pub const KINDS: [(&str, Severity, &str); 42] = {
    use Severity::{Advice, Problem};
    [
        (
            "not_initialized",
            Problem,
            "With auto_join, the node's log says what it waits for. If its volume is not mounted, mount it and restart the node. If its data is lost, run `mesto rejoin` on this machine, or `mesto restore` if it was the only node; if most nodes have lost theirs, see `mesto recover --help`. Only a new cluster needs `mesto cluster init`.",
        ),
        (
            "member_down",
            Problem,
            "Remove the cause if one is named, and start the node; if it does not come up, `mesto doctor` on its machine says why. If it runs, open its peer port to the other nodes. If it was shut down for good, run `mesto cluster remove-node --id N`; until then a voter counts as a failure. If only its data is damaged or gone, run `mesto rejoin` on its machine. If its configuration is gone too, remove it, and use `mesto cluster token` and `mesto join`.",
        ),
        (
            "read_only_down",
            Problem,
            "It has no vote, so only its own clients are affected. Start the node; if it does not come up, `mesto doctor` on its machine says why. If it runs, open its peer port to the other nodes. If it is no longer needed, run `mesto cluster remove-node --id N`.",
        ),
        (
            "no_majority",
            Problem,
            "Unless this node was removed, start the other nodes, or repair the network between them. To shrink the cluster, remove a node while it runs, and stop it afterwards. If most machines are lost for good, see `mesto recover --help`.",
        ),
        (
            "writes_stalled",
            Problem,
            "Wait for a node that is catching up, and check the disks of the followers.",
        ),
        (
            "diverged",
            Problem,
            "Stop the node that refuses requests, and run `mesto rejoin` there. It keeps the old directory for an inquiry.",
        ),
        (
            "held",
            Problem,
            "Remove the cause that the finding names. Run `mesto cluster confirm` only if this is the cluster that your members use, and you accept what the finding says will be lost.",
        ),
        (
            "other_cluster",
            Problem,
            "Check first that every node has its own volume mounted. Keep the cluster that has your members and their newest bookings; `mesto backup --local` saves the data of either. Stop the other's nodes, and run `mesto rejoin TOKEN` on their machines, each with a token from `mesto cluster token`.",
        ),
        (
            "cloned",
            Problem,
            "Decide which machine is the real one, and stop the node on the other. For a trial, use `mesto restore --copy`; to move a node, stop it before you copy it.",
        ),
        (
            "clock_skew",
            Problem,
            "Set the machine's clock right, and turn on time synchronization. No restart is needed.",
        ),
        (
            "time_ahead",
            Problem,
            "Correct the clock. Only if it is right, wait, or take a backup and run `mesto restore --reset-time`.",
        ),
        (
            "address_changed",
            Problem,
            "If the node has moved, run `mesto cluster update-node`; if most nodes have moved at once, see `mesto recover --help`. If the machine is a copy, stop its node. Otherwise put the old addresses back into the node's file.",
        ),
        (
            "network",
            Problem,
            "Every node must reach every other at its peer address. Check the firewalls in both directions, and that the node's name and address still lead to it; after a move, run `mesto cluster update-node`. If only large messages fail, check the MTU and the bandwidth. If calls are slow, check the link's load, or raise the election timeouts for a distant node.",
        ),
        (
            "restarting",
            Problem,
            "Read the node's log and the kernel's, and check the node's memory limit.",
        ),
        (
            "disk_slow",
            Problem,
            "Check that machine's disk, and what else uses it. After replacing the disk, run `mesto rejoin`.",
        ),
        (
            "open_files",
            Problem,
            "Raise the limit of open files (LimitNOFILE= under systemd, or fs.file-max for the machine), and restart the node.",
        ),
        (
            "directory_lost",
            Problem,
            "Do not stop a single node yet: first run `mesto backup FILE`, with the file on another disk. Then stop it, put its directory or volume back or run `mesto restore FILE` into an empty one, and start it. A member of a larger cluster needs its directory back, or `mesto rejoin`.",
        ),
        (
            "directory_unwritable",
            Problem,
            "Correct the cause: the directory's owner and mode, a full or read-only disk, or the limit on open files. No restart is needed.",
        ),
        ("disk_low", Problem, "Free some space on the node's disk."),
        ("disk_full", Problem, "Free some space, then run `mesto cluster snapshot` on that node."),
        (
            "disk_replaced",
            Problem,
            "Start the node on its own directory, or stop it and run `mesto rejoin`.",
        ),
        (
            "data_key",
            Problem,
            "Put the node's data.key back, from another member or from your own copy. A node that starts without it gets it from the others, if all are up, one has it, and the file can be written.",
        ),
        ("certificate", Problem, "Correct the cause, and send the node SIGHUP."),
        (
            "backup",
            Problem,
            "Make the archive reachable and writable for every voter. `mesto config show` shows its settings, and `mesto verify` checks it. For the daily backup, make room on the disk.",
        ),
        (
            "settings_differ",
            Problem,
            "Run `mesto config adopt` against a node whose settings are right. Then remove these keys from every node's file, and restart the nodes one at a time.",
        ),
        (
            MAIL_OUTAGE,
            Problem,
            "Run `mesto mail test ADDRESS` to see the server's reply, and correct the settings. Waiting emails are sent afterwards.",
        ),
        (
            "work_set_aside",
            Problem,
            "This is a fault in Mesto: please report it, with the leader's log. Other work goes on, and the item is tried again every five minutes. An email is listed in the outbox, where you can retry or discard it.",
        ),
        (
            "webhook_stopped",
            Problem,
            "Under Manage, Webhooks, correct its URL and enable it: it resumes where it stopped. Delete it if it is no longer needed.",
        ),
        (
            "unfinished_rotation",
            Problem,
            "With all members up, run the same `mesto cluster rotate` command again.",
        ),
        (
            WAITING_TO_JOIN,
            Problem,
            "Check first that every node has its own volume mounted. To let this node join without its data, run `mesto rejoin` on its machine or in its container. It need not be stopped, and starts by itself.",
        ),
        (
            WAITING_TO_REPAIR,
            Problem,
            "Start the other members, and check this machine's disk. If they have a majority, the node's log says what it waits for.",
        ),
        (
            "no_data_key",
            Advice,
            "Run `mesto cluster rotate data-key`, and keep a copy of data.key. Every node must be able to write that file; with Helm, set writableDataKey first.",
        ),
        (
            REPAIRED,
            Advice,
            "Check that machine's disk, and that its volume is mounted. Then remove any old data. This advice ends a week after the repair.",
        ),
        (
            "mail_not_sent",
            Advice,
            "Set up a mail server under Manage, or with `mesto config set mail.transport=smtp mail.smtp_host=HOST mail.from=ADDRESS`.",
        ),
        (
            "no_backup",
            Advice,
            "Turn it on with `mesto config set backup.to=PLACE backup.recipient=AGE_KEY`.",
        ),
        (
            "backup_on_data_disk",
            Advice,
            "Check that the archive's volume is mounted, or name a bucket or a network file system with `mesto config set backup.to=PLACE`.",
        ),
        (
            "backup_not_pruned",
            Advice,
            "Such a folder keeps the data of people who were erased since. `mesto archive` shows what it can restore. If no cluster needs it, remove its `bases` and `log`, and leave its `notice`. The leader looks again within an hour.",
        ),
        (
            "no_fault_tolerance",
            Advice,
            "Run three or five voters, and keep them up. `mesto cluster token` and `mesto join` add one.",
        ),
        (
            "stalling",
            Advice,
            "Give the machine more processor time: check its load, its CPU limit or credits, and whether it swaps. No setting needs to change, because timeouts adapt by themselves.",
        ),
        (
            "untrusted_proxy",
            Advice,
            "If that address is your reverse proxy, have it set X-Forwarded-For, list it in http.trusted_proxies on every node, and restart the nodes. Otherwise do nothing: this advice ends a day after the last such request.",
        ),
        (
            "restored_copy",
            Advice,
            "Nothing, if this is a drill. For the real cluster, restore again without --copy.",
        ),
        (
            COPY_IN_USE,
            Problem,
            "If this is a drill, stop the copy when you are done. If members use it, save their bookings now with `mesto backup FILE`, and restore that file without --copy once the copy and the old cluster are stopped.",
        ),
    ]
};

/// The remedies that differ for a cluster of one node, which has no other member to copy from or to
/// wait for.
pub(super) const SINGLE_NODE_REMEDIES: [(&str, &str); 5] = [
    (
        "member_down",
        "Start the node, or restart it if it hangs. If it does not come up, run `mesto doctor` on its machine again, which then names the cause, or read its log with `journalctl -u mesto`.",
    ),
    ("no_majority", "Check this machine's disk and its load."),
    ("writes_stalled", "Check this machine's disk."),
    ("data_key", "Put the node's data.key back, from your own copy."),
    (
        "no_fault_tolerance",
        "Nothing, if booking may stop while this machine is down. Otherwise add two nodes, with `mesto cluster token` and `mesto join`.",
    ),
];
