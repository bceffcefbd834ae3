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
