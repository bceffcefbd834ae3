import { type GossipError, inputError, type Message } from '../../base/errors/index.ts';

/**
 * Creates the error for a graph that cannot be simulated.
 *
 * @param file the file of the graph
 * @param options.field the Simulation field that does not match the graph, if there is one
 */
export function graphError(
  file: string,
  message: Message,
  options: { readonly field?: string; readonly cause?: unknown } = {},
): GossipError {
  return inputError(message, { place: file, reason: 'InvalidGraph', ...options });
}
