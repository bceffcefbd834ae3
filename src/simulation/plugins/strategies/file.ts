import { loadCodeFile } from '../../../base/plugins/index.ts';
import { strategyShape } from '../../../model/strategies/shape.ts';
import type { Strategy } from '../../../model/strategies/strategy.ts';

/** A strategy with the SHA-256 of its file, in hex. The hash does not cover other files that it imports. */
export interface StrategyFile {
  readonly strategy: Strategy;
  readonly sha256: string;
}

/**
 * Loads the strategy in a file (.ts, .js or .mjs) and runs its code. `wanted` and the errors are those of loadCodeFile.
 */
export async function loadStrategyFile(
  file: string,
  wanted?: string | null,
): Promise<StrategyFile> {
  const options = { kind: 'strategy', shape: strategyShape, wanted };
  const { exported, sha256 } = await loadCodeFile<Strategy>(file, options);
  return { strategy: exported, sha256 };
}
