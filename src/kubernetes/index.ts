/**
 * Runs Simulations on Kubernetes. submit/ creates a Simulation, operator/ creates its pods, and runner-pod/ is what
 * the runner's pod executes. All three call the API server through api/.
 *
 * standalone/ builds the objects of nodes that take their own turns, which need none of these.
 */
export {};
