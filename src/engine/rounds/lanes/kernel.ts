import { ROUNDS } from '../../../base/gen/kernel.ts';
import { type Kernel, loadKernel } from '../../../base/runtime/kernel.ts';

/**
 * The functions of kernel/rounds. They read and write the areas that layout.ts describes. `bits` has a bit
 * for each lane that is meant.
 */
interface KernelFunctions {
  /** Gives the nodes their start codes, and clears their counters. */
  begin(bits: number): void;
  /** The three steps of a round for a block: the nodes from `from` to `to` - 1. */
  draw(from: number, to: number, bits: number): void;
  pick(from: number, to: number, bits: number): void;
  exchange(from: number, to: number, bits: number): void;
  /** Takes the place of `pick` and `exchange` if nodes have memory. */
  remember(from: number, to: number): void;
  /** Adds to the area `holding`. */
  countHolding(): void;
  /** Writes the area `busiest`. */
  findBusiest(bits: number): void;
}

/** The kernel that plays rounds. */
export type RoundsKernel = Kernel<KernelFunctions>;

/** Loads the kernel that plays rounds; null as for loadKernel. */
export function loadRoundsKernel(): RoundsKernel | null {
  return loadKernel(ROUNDS);
}
