//! Read snapshots and imports: consistent while commits go on, atomic when they take over.

use std::assert_matches;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use mesto_storage::{
    MemoryDisk, Order as Direction, ReadSnapshot, StateOptions, StorageError, Tree,
};

use crate::corruption::entries;
use crate::fixtures::{Disk, StateFixture, small_memtables, wait_for_room};
use crate::rng::Rng;
use crate::state_model::{applied, check, content, digest_of, left_over, random_commit};

type Model = BTreeMap<Vec<u8>, Vec<u8>>;

fn consistent_while_commits_go_on(disk: &Disk, seed: u64) {
    let mut rng = Rng::new(seed, "storage");
    let opened = disk.open();
    let mut state = StateFixture::try_open(Arc::clone(&opened.engine), small_memtables(&mut rng))
        .expect("the state opens");
    let mut model = Model::new();
    let mut index = 0;
    for _ in 0..20 {
        index += 1;
        random_commit(&state, &mut model, &mut rng, index);
    }
    let pace = 1 + rng.below(30);
    for _ in 0..4 {
        let frozen = model.clone();
        let frozen_index = index;
        let mut snapshot = state.read_snapshot();
        let mut entries = Model::new();
        while let Some(page) = snapshot.next_page(1 + rng.index(600)).expect("pages can be read") {
            assert!(!page.is_empty());
            for (key, value) in page {
                assert!(entries.last_key_value().is_none_or(|(last, _)| *last < key));
                entries.insert(key, value);
            }
            for _ in 0..rng.below(3) {
                index += 1;
                random_commit(&state, &mut model, &mut rng, index);
            }
            for _ in 0..rng.below(pace) {
                state.writer.step();
            }
        }
        assert!(entries == frozen, "the read snapshot is what was there when it began");
        for key in frozen.keys().chain(model.keys()) {
            assert_eq!(snapshot.get(key).expect("it can be read").as_ref(), frozen.get(key));
        }
        let last = snapshot.scan(&[], &[], Direction::Descending, 5).expect("it can be read");
        assert!(last.into_iter().eq(frozen.clone().into_iter().rev().take(5)));
        assert_eq!(snapshot.digest(), digest_of(&frozen));
        assert_eq!(snapshot.applied(), &applied(frozen_index));
        drop(snapshot);
        check(&state, &model, index);
    }
}

#[test]
fn a_read_snapshot_is_consistent_on_the_memory_disk() {
    for seed in 0..100 {
        consistent_while_commits_go_on(&Disk::memory(), seed);
    }
}

#[test]
fn a_read_snapshot_is_consistent_on_sled() {
    for seed in 0..3 {
        consistent_while_commits_go_on(&Disk::sled(), seed);
    }
}

/// With real threads: one commits without a pause, one flushes, one takes read snapshots, and
/// one looks at views. Every read snapshot and every view is a commit that was, by its digest.
#[test]
fn read_snapshots_and_views_are_consistent_beside_committing_and_flushing_threads() {
    let disk = Disk::sled();
    let opened = disk.open();
    let options =
        StateOptions { max_memtable_bytes: 30_000, step_entries: 16, ..StateOptions::default() };
    let kept =
        StateFixture::try_open(Arc::clone(&opened.engine), options).expect("the state opens");
    let (state, state_writer) = kept.spawn();
    let ended = AtomicBool::new(false);
    std::thread::scope(|scope| {
        let writer = scope.spawn(|| {
            let mut rng = Rng::new(1, "storage");
            let mut model = Model::new();
            for index in 1..=1500 {
                wait_for_room(&state);
                random_commit(&state, &mut model, &mut rng, index);
            }
            ended.store(true, Ordering::SeqCst);
            model
        });
        let views = scope.spawn(|| {
            let mut views = 0;
            while !ended.load(Ordering::SeqCst) {
                state.read(|view| {
                    let up = view.scan(&[], &[], Direction::Ascending, usize::MAX);
                    let mut up = up.expect("scans succeed");
                    let down = view.scan(&[], &[], Direction::Descending, usize::MAX);
                    let down = down.expect("scans succeed");
                    up.reverse();
                    assert!(up == down, "both ways the same");
                    assert_eq!(digest_of(&up.into_iter().collect()), view.digest());
                });
                views += 1;
            }
            views
        });
        let mut snapshots = 0;
        while !ended.load(Ordering::SeqCst) {
            let mut snapshot = state.read_snapshot();
            let mut entries = Model::new();
            while let Some(page) = snapshot.next_page(200).expect("pages can be read") {
                entries.extend(page);
            }
            assert_eq!(digest_of(&entries), snapshot.digest());
            snapshots += 1;
        }
        let views = views.join().expect("views are sound");
        let model = writer.join().expect("commits succeed");
        assert!(snapshots > 3 && views > 3, "{snapshots} read snapshots, {views} views");
        assert!(state.stats().flushed_memtables > 10, "{:?}", state.stats());
        check(&state, &model, 1500);
    });
    drop(state);
    state_writer.join().expect("the writer ends with the last handle");
}

/// Tables that were replaced stay for a read snapshot, and no longer.
#[test]
fn a_read_snapshot_keeps_its_tables_until_it_ends() {
    let disk = MemoryDisk::new();
    let mut state = StateFixture::open(disk.engine());
    let mut rng = Rng::new(3, "storage");
    let mut model = Model::new();
    random_commit(&state, &mut model, &mut rng, 1);
    state.flush_memtables().expect("all is flushed");
    let mut snapshot = state.read_snapshot();
    let first = model.clone();
    for index in 2..=60 {
        random_commit(&state, &mut model, &mut rng, index);
        state.flush_memtables().expect("all is flushed");
    }
    assert_eq!(whole(&mut snapshot), first);
    assert!(left_over(&state, disk.engine().as_ref()) > 0);
    let (wake, woken) = std::sync::mpsc::channel();
    state.writer.on_work(Box::new(move || wake.send(()).unwrap_or(())));
    drop(snapshot);
    assert!(woken.try_recv().is_ok(), "the writer is told");
    while state.writer.step() {}
    assert_eq!(left_over(&state, disk.engine().as_ref()), 0);
    check(&state, &model, 60);
}

fn whole(snapshot: &mut ReadSnapshot) -> Model {
    let page = snapshot.next_page(usize::MAX).expect("pages can be read");
    page.into_iter().flatten().collect()
}

fn pages(model: &Model) -> Vec<Vec<(Vec<u8>, Vec<u8>)>> {
    let entries: Vec<_> = model.iter().map(|(key, value)| (key.clone(), value.clone())).collect();
    entries.chunks(7).map(<[_]>::to_vec).collect()
}

fn some_model(count: usize, fill: u8) -> Model {
    (0..count).map(|n| (format!("new/{n:05}").into_bytes(), vec![fill; 20])).collect()
}

#[test]
fn an_import_flips_at_once_and_cleans_up() {
    for disk in [Disk::memory(), Disk::sled()] {
        let opened = disk.open();
        let mut rng = Rng::new(5, "storage");
        let mut state =
            StateFixture::try_open(Arc::clone(&opened.engine), small_memtables(&mut rng))
                .expect("the state opens");
        let mut old = Model::new();
        for index in 1..=30 {
            random_commit(&state, &mut old, &mut rng, index);
            if index < 25 {
                state.writer.step();
            }
        }
        let new = some_model(900, 1);
        let mut snapshot = state.read_snapshot();
        let mut import = state.import().expect("no other import is alive");
        assert!(state.import().is_err());
        for page in pages(&new) {
            import.put_page(page).expect("a page is written");
            check(&state, &old, 30);
        }
        let stale = state.transaction();
        import.finish(applied(500), digest_of(&new)).expect("the digest is right");
        check(&state, &new, 500);
        assert!(state.commit(stale, applied(501)).is_err());
        while state.writer.step() {}
        assert_eq!(whole(&mut snapshot), old, "a read snapshot outlives its state");

        let mut model = new;
        assert_eq!(state.stats().memtable_bytes, 0, "what was above the old one is gone");
        random_commit(&state, &mut model, &mut rng, 501);
        check(&state, &model, 501);
        state.flush_memtables().expect("all is flushed");
        drop((snapshot, state, opened));
        let opened = disk.open();
        let mut state = StateFixture::open(Arc::clone(&opened.engine));
        check(&state, &model, 501);
        while state.writer.step() {}
        assert_eq!(left_over(&state, opened.engine.as_ref()), 0);
    }
}

#[test]
fn an_import_with_another_digest_changes_nothing() {
    let disk = MemoryDisk::new();
    let mut state = StateFixture::open(disk.engine());
    let mut import = state.import().expect("no other import is alive");
    import.put_page(vec![(b"a".to_vec(), vec![1])]).expect("a page is written");
    let wrong = digest_of(&some_model(1, 0));
    assert_matches!(import.finish(applied(9), wrong), Err(StorageError::Corruption { .. }));
    assert!(content(&state).is_empty());

    let mut import = state.import().expect("the last one is over");
    import.put_page(some_model(900, 1).into_iter().collect()).expect("a page is written");
    let falling = import.put_page(vec![(b"a".to_vec(), vec![])]);
    assert_matches!(falling, Err(StorageError::Corruption { .. }));
    drop(import);
    assert!(entries(&disk, Tree::State).len() > 1);
    while state.writer.step() {}
    assert_eq!(entries(&disk, Tree::State).len(), 1, "a blank head is left");
}

/// However often the power fails while an import goes on, the state is the old or the new one.
#[test]
fn a_power_cut_during_an_import_leaves_the_old_or_the_new() {
    let mut old_seen = 0;
    let mut new_seen = 0;
    for seed in 0..300 {
        let mut rng = Rng::new(seed, "storage");
        let disk = MemoryDisk::new();
        let mut state = StateFixture::open(disk.engine());
        let mut old = Model::new();
        random_commit(&state, &mut old, &mut rng, 1);
        state.flush_memtables().expect("all is flushed");
        disk.engine().flush().expect("a flush succeeds");
        let new = some_model(40, 2);
        let mut import = state.import().expect("no other import is alive");
        let stop = rng.index(12);
        let mut cut = false;
        for (place, page) in pages(&new).into_iter().enumerate() {
            import.put_page(page).expect("a page is written");
            if place == stop {
                cut = true;
                break;
            }
        }
        if cut {
            drop(import);
        } else {
            if rng.below(2) == 0 {
                disk.fail_flush_after(1);
            }
            // The second flush may fail: then the flip is written, but perhaps not durable.
            let _ = import.finish(applied(70), digest_of(&new));
        }
        disk.power_cut(seed);
        let mut state = StateFixture::open(disk.engine());
        if state.applied().index == 1 {
            old_seen += 1;
            check(&state, &old, 1);
        } else {
            new_seen += 1;
            check(&state, &new, 70);
        }
        while state.writer.step() {}
    }
    assert!(old_seen > 20 && new_seen > 20, "{old_seen} old, {new_seen} new");
}

/// An import takes over at any moment of the writer's work, commits and crashes around it: what
/// comes back is a commit that was, of the old state or of the new.
#[test]
fn an_import_takes_over_in_the_middle_of_a_memtable() {
    let mut flipped_in = std::collections::BTreeSet::new();
    for seed in 0..300 {
        let mut rng = Rng::new(seed, "storage");
        let disk = MemoryDisk::new();
        let mut state = StateFixture::try_open(disk.engine(), small_memtables(&mut rng))
            .expect("the state opens");
        let mut models = BTreeMap::from([(0, Model::new())]);
        let mut model = Model::new();
        let mut index = 0;
        for _ in 0..3 {
            for _ in 0..=rng.below(12) {
                index += 1;
                random_commit(&state, &mut model, &mut rng, index);
                models.insert(index, model.clone());
                for _ in 0..rng.below(6) {
                    state.writer.step();
                }
            }
            flipped_in.insert(state.stats().memtables);
            let new = some_model(60, rng.next().to_le_bytes()[0]);
            let mut import = state.import().expect("no other import is alive");
            for page in pages(&new) {
                import.put_page(page).expect("a page is written");
                index += 1;
                random_commit(&state, &mut model, &mut rng, index);
                models.insert(index, model.clone());
                for _ in 0..rng.below(4) {
                    state.writer.step();
                }
            }
            index += 10;
            import.finish(applied(index), digest_of(&new)).expect("the digest is right");
            // A state that was durable before the import and was replaced by it cannot come back.
            models.retain(|old, _| *old >= index);
            model = new;
            models.insert(index, model.clone());
            check(&state, &model, index);
            for _ in 0..rng.below(40) {
                state.writer.step();
            }
            check(&state, &model, index);
        }
        for _ in 0..rng.below(8) {
            index += 1;
            random_commit(&state, &mut model, &mut rng, index);
            models.insert(index, model.clone());
            state.writer.step();
        }
        disk.power_cut(rng.next());
        drop(state);
        let mut state = StateFixture::try_open(disk.engine(), small_memtables(&mut rng))
            .expect("the state opens");
        let found = state.applied().index;
        check(&state, &models[&found], found);
        state.flush_memtables().expect("what is unfinished is flushed");
        while state.writer.step() {}
        check(&state, &models[&found], found);
    }
    assert!(flipped_in.len() > 1, "with and without memtables: {flipped_in:?}");
}
