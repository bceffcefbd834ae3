/**
 * Analysis of stored runs.
 *
 * results/ lists, reads, verifies and packs simulations. compare/ summarizes their rows and compares them with a
 * baseline. best/ races algorithms to find the fastest. report/ renders a comparison as figures, and as a document that
 * includes the methods. explain/ shows why a run breaks a property. membership/ records what peers believe about each
 * node over time.
 *
 * Import each subfolder through its index.ts, so that a command loads only what it uses.
 */
export {};
