/**
 * Plays rounds in which nodes take the greater of two codes. `npm run kernel` compiles this AssemblyScript to
 * src/base/gen/kernel.ts. src/simulator/engine/rounds/lanes calls it, and documents its functions and the areas of its memory.
 *
 * A round has three steps for each block of nodes: draw, pick, exchange. Short loops let the processor overlap many
 * multiplications and many reads of memory.
 */
export { FIRST, SECOND, draw } from './draw';
export { exchange } from './exchange';
export * from './layout';
export { pick } from './pick';
export { remember } from './remember';
export { begin, countHolding, findBusiest } from './runs';
