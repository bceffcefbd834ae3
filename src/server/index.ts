/**
 * What node services, hosts and their callers need to serve and to call gRPC.
 *
 * http/ serves gRPC, gRPC-web and Connect on one port, and caller.ts calls with grpc-js. tls/ has the certificates, and
 * telemetry/ the metrics and traces. The other files parse and resolve addresses, listen on ports, and check tokens.
 */
export {};
