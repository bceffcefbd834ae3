/**
 * Entries and members for a program beside a node, with only web APIs.
 *
 * connect.ts has the methods, failover.ts picks the node for each call, and protocol.ts makes the call. lasting.ts has
 * the methods that go on by themselves, which embedded nodes share: watches and mirrors through follow.ts, and
 * register.ts.
 */
export { type Client, type ClientOptions, connect } from './connect.ts';
export type { EntryChange, EntryInfo, Mirror, Registration } from './lasting.ts';
