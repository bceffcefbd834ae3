/** Size of a wave of hosts: WAVE, or a SHARE of the ready hosts if that is more, since many hosts mean many machines. */
const WAVE = 16;
const SHARE = 1 / 8;

/**
 * Returns how many hosts may exist while `ready` hosts are ready: these, and one wave that is starting. So a cluster with
 * too little room is not filled with pods that cannot start.
 */
export function hostsAtOnce(hosts: number, ready: number): number {
  return Math.min(hosts, ready + Math.max(WAVE, Math.floor(ready * SHARE)));
}
