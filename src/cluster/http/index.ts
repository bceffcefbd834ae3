export { withEarlyHealthCheck } from './early-health-check.ts';
export { type AdmittedHandler, createGate, type GateRules, hasToken } from './gate/gate.ts';
export { createNameCheck, HEALTH_PATHS, isLocal, type NameSettings } from './gate/names.ts';
export type { HttpHandler } from './handler.ts';
export { createLogTail, jsonLog, type Log, throttleLog } from './log.ts';
export { type OnePort, serveOnePort } from './one-port.ts';
export type { Site } from './pages.ts';
export { metricsPage, textPage } from './pages.ts';
export { type ServedPages, servePages } from './serve-pages.ts';
