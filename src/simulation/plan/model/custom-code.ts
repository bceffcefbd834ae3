import type { Strategies } from '../../../model/strategies/index.ts';
import type { CodeKind } from '../../storage/index.ts';
import type { Manifest } from '../manifest.ts';

/** A custom strategy or protocol of a simulation. */
export interface CustomCode {
  readonly kind: CodeKind;
  /** The name in the simulation's spec. */
  readonly name: string;
  /** Path of its file on the machine that started the simulation. */
  readonly file: string;
  /** SHA-256 of that file, in hex. */
  readonly sha256: string;
  /** The flag that names its folder. */
  readonly flag: '--strategies' | '--protocols';
}

/** Returns the custom code of a simulation: its strategy, then its protocol. */
export function customCodeOf({ spec, strategy, protocol }: Manifest): CustomCode[] {
  const codes: CustomCode[] = [];
  if (strategy !== null) {
    codes.push({ kind: 'strategy', name: spec.algorithm, ...strategy, flag: '--strategies' });
  }
  if (protocol !== undefined) {
    codes.push({ kind: 'protocol', name: spec.protocol!, ...protocol, flag: '--protocols' });
  }
  return codes;
}

/** Returns the first custom code of a simulation that is not available; null if all of it is. Runs no code. */
export function missingCodeOf(manifest: Manifest, strategies: Strategies): CustomCode | null {
  const known = { strategy: strategies, protocol: strategies.protocols };
  const isMissing = ({ kind, name }: CustomCode) => !known[kind].names().includes(name);
  return customCodeOf(manifest).find(isMissing) ?? null;
}
