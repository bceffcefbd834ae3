import { inputError } from '../../../base/errors/index.ts';
import type { SimulationPlan } from '../../../simulator/plan/index.ts';
import type { RunFlags } from '../flags/run-flags.ts';

/** Throws GossipError `input` if a plan's protocol is an executable, unless it runs live on this machine's processes. */
export function checkExecutables(
  plans: readonly SimulationPlan[],
  { on }: RunFlags & { readonly on?: string },
): void {
  for (const { protocol, spec } of plans) {
    if (!protocol.isExecutable || (spec.live && on === 'processes')) continue;
    throw inputError(
      `${protocol.file} is an executable, so it runs only in real time and on this machine: use gossip run --live --on processes, or build the program as a .wasm module to simulate it`,
    );
  }
}
