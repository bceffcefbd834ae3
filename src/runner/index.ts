/**
 * The runner of node services.
 *
 * executor.ts runs a plan on them, with the variables of node-variables.ts, and run.ts runs nodes that were configured
 * by hand. Both use driver.ts. local-nodes.ts starts nodes on this machine as processes/. news/ times news among nodes
 * that have their own clocks.
 */
export {};
