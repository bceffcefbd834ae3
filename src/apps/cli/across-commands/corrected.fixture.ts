const COMMON = '--nodes 10 --repetitions 2';

/** The flags of simulations whose rules or defaults were corrected after commit ce4cc1e2, by the name of their fixture. */
export const CORRECTED: Readonly<Record<string, string>> = {
  'lost-rumor': `${COMMON} --latency 50ms --start source --source 0 --crash 0.8@0s`,
  overload: `${COMMON} --protocol flood --item-size 1MB --upload 10Mbit`,
  superseded: `${COMMON} --protocol swim --source 0 --items 20 --item-interval 100ms`,
  'late-fault': `${COMMON} --protocol flood --duration 5min --partition 0.5@2min-4min`,
  'idle-tail': `${COMMON} --protocol hyparview`,
  'no-items': `${COMMON} --protocol heartbeat --crash 1@10s`,
};

/** The same for the corrections of streams after commit 017266f8. The first overflows queues, and reorders IDONTWANT. */
export const CORRECTED_STREAMS: Readonly<Record<string, string>> = {
  blocks: `${COMMON} --protocol gossipsub --item-size 16KiB --items 60 --item-interval 10ms --upload 5Mbit --loss 0.01`,
  reliable: `${COMMON} --protocol gossipsub --streams reliable --items 8 --partition 0.5@1s-15s`,
};

/** The same for commit b7a8d986, whose runs have only means over items, and no histogram of their deliveries. */
export const WITHOUT_HISTOGRAMS: Readonly<Record<string, string>> = {
  flood: '--nodes 10 --protocol flood --latency 10ms..50ms --repetitions 10',
  swim: `${COMMON} --protocol swim --items 3 --partition name=0@0s-40s`,
  exchange: `${COMMON} --latency 50ms`,
};

/** The same for commit 53cdb3ab, whose small messages bypass the congestion window, and whose QUIC has TCP's rules. */
export const FORMER_STREAMS: Readonly<Record<string, string>> = {
  steady: `${COMMON} --protocol flood --peers 3 --source 0 --items 60 --item-interval 5ms --loss 0.05`,
  cut: `${COMMON} --protocol flood --items 1 --partition 0.5@0s-25s --duration 2min`,
  quic: `${COMMON} --protocol gossipsub --streams quic --item-size 16KiB --items 60 --item-interval 10ms --upload 5Mbit --loss 0.01`,
  dialed: `${COMMON} --protocol swim --loss 0.2 --upload 1Mbit --crash 1@4s`,
  overlay: `${COMMON} --protocol plumtree+hyparview --items 5 --crash 2@4s --loss 0.02`,
  windowless: `${COMMON} --protocol hyparview --streams retransmitted --crash 1@4s`,
};

/** The same for commit d513537d, in which a node of swim that restarts or joins has timers with a random phase. */
export const RANDOM_PHASES: Readonly<Record<string, string>> = {
  restart: `${COMMON} --protocol swim --restart 2@1s-20s --duration 30s`,
  join: `${COMMON} --protocol flood+swim --streams reliable --items 2 --join 3@1s-2s --duration 10s`,
};

/** The same for commit d513537d, in which a node resumes from a pause before a restart that ends with it resets it. */
export const LATE_RESETS: Readonly<Record<string, string>> = {
  paused: `${COMMON} --protocol flood --streams reliable --items 1 --source 0 --pause name=1@0s-1s --restart name=1@500ms-1s`,
};

/** The same in a schedule. Commit 667778f5 resets the node late, and commit 22f22f84 in time, under the same manifest. */
export const SCHEDULED_RESETS: Readonly<Record<string, string>> = {
  scheduled: `${LATE_RESETS.paused} --restart name=2@2s-3s`,
};

/** The flags of sweeps in which commit b7a8d986 gave each row its own number of items, by the name of their fixture. */
export const UNEQUAL_SWEEPS: Readonly<Record<string, string>> = {
  pauses: `${COMMON} --protocol flood --pause 2@0s-55s,2@0s-65s`,
  protocols: `${COMMON} --protocol push-pull,flood`,
};

/** The same for commit 753e9477, which ignored faults after 2,000 items, and shared the item size without items. */
export const FORMER_SWEEPS: Readonly<Record<string, string>> = {
  late: '--nodes 3 --repetitions 2 --protocol flood --crash 1@100s --restart 1@2h-121min,1@3h-181min',
  sizes: `${COMMON} --protocol swim,hyparview --items 0 --crash 1@1s --duration 20s`,
};

/** The flags of a sweep whose rolling restart had no `stagger`, so that both rows had fewer items. */
export const EXACT_ROLLOUTS =
  '--nodes 8 --repetitions 2 --protocol flood,swim --rolling-restart 6@50s:wait=0s --rolling-restart 0';

const FEW = '--nodes 4 --repetitions 2';
const LARGE_ITEMS = '--items 3 --item-size 20kB --loss 0.1';

/**
 * The flags of simulations that changed after commit 143359ad. It began a rollout at an exact time, split the packets of
 * the preset mimir, and ignored the grace period of a leave in its defaults.
 */
export const CHANGED_AFTER_RULES_9: Readonly<Record<string, string>> = {
  rollout: `${FEW} --protocol swim --rolling-restart all@2s:down=1s:wait=2s`,
  exchange: `${FEW} --latency 50ms --rolling-restart all@0s:down=1s:wait=0s`,
  mimir: `${FEW} --protocol swim --preset mimir --mtu 1500B ${LARGE_ITEMS}`,
  grace: `${FEW} --protocol swim --leave 1@10s:grace=90s`,
};

/** The same for sweeps. In `first-batch-items`, only the default duration of the second row has changed. */
export const SWEEPS_OF_RULES_9: Readonly<Record<string, string>> = {
  'first-batch': `${FEW} --protocol flood,swim --rolling-restart 3@52s:wait=0s`,
  'first-batch-items': `${FEW} --protocol flood,swim --items 2 --rolling-restart 3@1s:wait=0s`,
  'shared-mtu': `${FEW} --protocol swim,scuttlebutt --preset mimir,quickwit ${LARGE_ITEMS}`,
  grace: `${FEW} --protocol flood,swim --leave 1@10s:grace=90s`,
};

/** The flags of simulations whose nodes return. Commit 753e9477 did not record `delivered_to_survivors` for them. */
export const RETURNS: Readonly<Record<string, string>> = {
  restart: `${COMMON} --protocol gossipsub --source 0 --items 10 --duration 2min --restart name=3@1s-60s`,
};

/** The flags of the stored results with a schedule of faults and a deadline. */
export const SCHEDULE =
  '--nodes 12 --protocol flood --latency regions --items 3 --deadline 150ms --crash 1@1s --crash 2@2s-4s --loss 0.3@3s-5s --partition 0.5@5s-7s'.split(
    ' ',
  );

const COMPLEX = '--algorithm default_complex_memory --start source --repetitions 5 --history none';

/** The flags of simulations in which the weights of complex memory underflow unless they are rescaled. */
export const LONG_QUIET: Readonly<Record<string, string>> = {
  running: `${COMPLEX} --redraw run --prior-partner-factor 0.001 --running-for 400`,
  cold: `${COMPLEX} --redraw run --prior-partner-factor 1e-60 --partition 0.5@1-40`,
};
