export { prepareSimulatedGraph, type SimulatedGraph } from './connected-graph.ts';
export { type Connection, connectionText } from './connection.ts';
