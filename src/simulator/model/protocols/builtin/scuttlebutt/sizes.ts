/** The sizes of messages in bytes, with IPv4 addresses and without compression. */

/** Assumed lengths of names in chitchat. */
const CLUSTER_NAME = 9;
const KEY_NAME = 8;

/** chitchat's wire format V0. A member's name is added to `entry` and `member`, and a value to `key`. */
export const CHITCHAT = {
  /** The largest payload of a UDP datagram. */
  datagram: 65_507,
  header: 4,
  synHeader: 6 + CLUSTER_NAME,
  digest: 2,
  entry: 41,
  emptyDelta: 1,
  delta: 4,
  member: 34,
  key: 14 + KEY_NAME,
  /** The crate panics if a digest leaves less room than this for a delta. */
  minDelta: 100,
} as const;

/** Returns the size of chitchat's digest. */
export const digestBytes = (members: number, nameBytes: number): number =>
  CHITCHAT.digest + members * (CHITCHAT.entry + nameBytes);

/** Returns the most members that chitchat's digest can list. */
export function maxMembers(nameBytes: number): number {
  const { datagram, header, digest, minDelta, entry } = CHITCHAT;
  return Math.floor((datagram - header - digest - minDelta) / (entry + nameBytes));
}

/** Returns the largest value that fits into a datagram of chitchat. */
export function maxValueBytes(nameBytes: number): number {
  const { datagram, header, delta, member, key } = CHITCHAT;
  return datagram - header - delta - member - nameBytes - key;
}

/** Cassandra 5.0.5. `frame` is an assumption, and `syn` includes the default names of the cluster and the partitioner. */
export const CASSANDRA = {
  frame: 20,
  syn: 8 + 12 + 43,
  ack: 8,
  ack2: 4,
  entry: 15,
  /** An endpoint's state without its keys, and with its address. */
  state: 19,
  address: 7,
  key: 10,
} as const;

/**
 * The lengths of the application states that a node with the default cassandra.yaml publishes (StorageService,
 * LoadBroadcaster and MigrationCoordinator). The values are text, so their lengths vary by a few bytes.
 */
const STANDING_STATE = {
  STATUS: 'NORMAL,-1234567890123456789'.length,
  STATUS_WITH_PORT: 'NORMAL,-1234567890123456789'.length,
  LOAD: '1.2345678901E10'.length,
  SCHEMA: 36,
  HOST_ID: 36,
  DC: 'datacenter1'.length,
  RACK: 'rack1'.length,
  RELEASE_VERSION: '5.0.5'.length,
  NET_VERSION: 2,
  SSTABLE_VERSIONS: 'big-nb'.length,
  RPC_READY: 'true'.length,
  RPC_ADDRESS: '10.0.0.10'.length,
  NATIVE_ADDRESS_AND_PORT: '10.0.0.10:9042'.length,
  // 16 tokens of 8 random bytes, each after a 4-byte length, and a length of 0. Java's writeUTF doubles each byte that
  // is 0 or above 127.
  TOKENS: 16 * (7 + 12) + 8,
};

/** The size of the keys that every Cassandra node has. */
export const CASSANDRA_STATE_BYTES: number = Object.values(STANDING_STATE).reduce(
  (sum, length) => sum + CASSANDRA.key + length,
  0,
);
