/**
 * A worker's claim to play a stretch of a simulation's runs. Numbers start at 0 and depend on the number of workers.
 */
export interface Lease {
  readonly workers: number;
  readonly worker: number;
  readonly stretch: number;
  /** 8 hex digits that identify the worker's process, since a replaced worker may still be running. */
  readonly holder: string;
}

const NAME = /\/_gossip\/_lease-(\d{1,9})-(\d{1,9})-(\d{1,9})-([0-9a-f]{8})$/;

/**
 * Returns the key of a lease. The key contains all its data, and the object is deleted when the simulation is complete.
 */
export function leaseKey(folder: string, lease: Lease): string {
  const { workers, worker, stretch, holder } = lease;
  return `${leasesPrefix(folder)}${workers}-${worker}-${stretch}-${holder}`;
}

/** Returns the common prefix of the keys of a simulation's leases. */
export function leasesPrefix(folder: string): string {
  return `${folder}/_gossip/_lease-`;
}

/** Returns the lease that a key describes, or null if it is the key of another object. */
export function leaseOfKey(key: string): Lease | null {
  const match = NAME.exec(key);
  if (match === null) return null;
  const [workers, worker, stretch] = match.slice(1, 4).map(Number);
  return { workers, worker, stretch, holder: match[4] };
}
