import type { PeerSettings, PeerTransport } from '../transport/transport.ts';

/** The node service's options of the same names describe the fields. */
export interface MemberSettings extends PeerSettings {
  readonly acceptedPeerToken?: string;
  /** With a custom one, a name alone is an address. */
  readonly transport?: PeerTransport;
  readonly founder?: string;
  readonly zone?: string;
  readonly tags?: Readonly<Record<string, string>>;
  readonly stateFile?: string;
  /** Whether nobody has asked for `stateFile`. */
  readonly isStateFileDefault?: boolean;
  readonly onEntry?: (key: string, value: string | undefined) => unknown;
}

/** Names a node's storage in messages. */
export function namePlace({ stateFile, nameOption }: MemberSettings): string {
  return stateFile === undefined ? 'storage' : `${nameOption('stateFile')} ${stateFile}`;
}

/** Decides whom a member calls in each turn. */
export interface PartnerChoice {
  /** Returns the name of a neighbor, or an empty string. */
  pick(): string;
  /** Is called in place of `pick` in a turn that needs no partner. */
  rest(): void;
  /** Is called if a neighbor does not answer. */
  miss(neighbor: string): void;
  /** Is called when the neighbors change. At first, they are those of the settings. */
  setNeighbors(names: readonly string[]): void;
  /** If it can pick only those of the settings: what a user must do to add a neighbor. */
  readonly adviceOnCallers?: string;
}

/** An int32 that the first request of a call and its reply carry. */
export interface Payload {
  value(): number;
  /**
   * Takes a partner's value, and returns the own one afterward.
   *
   * @param sent the value of the request, if this member made the call
   */
  meet(partner: string, value: number, sent?: number): number;
}
