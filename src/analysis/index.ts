/**
 * Analysis of stored runs.
 *
 * results/ lists, reads, verifies and packs simulations. compare/ compares their rows, live/ predicts live runs, and
 * best/ races algorithms. answer/ words what they find, and report/ renders it as figures and documents. explain/ shows
 * why a run breaks a property. membership/ records what peers believe about each node over time.
 *
 * Import each subfolder through its index.ts, so that a command loads only what it uses.
 */
export {};
