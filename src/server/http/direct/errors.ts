/** The forms of an error in each protocol. Most nodes never send one, so this is loaded on demand. */
import { Code, ConnectError } from '@connectrpc/connect';
import { mergeNonProtocolHeaders } from '@connectrpc/connect/protocol';
import { codeToHttpStatus, errorToJsonBytes } from '@connectrpc/connect/protocol-connect';
import { setTrailerStatus } from '@connectrpc/connect/protocol-grpc';
import { handleRequestError } from '../handler.ts';
import type { DirectContext } from './context.ts';

/** Puts the error into the trailers, as gRPC and gRPC-web have it. */
export function addStatus(context: DirectContext, error: unknown): void {
  setTrailerStatus(context.responseTrailer, toConnectError(context, error));
}

/** Returns the HTTP status and the body of the Connect protocol. */
export function toJsonError(
  context: DirectContext,
  cause: unknown,
): { status: number; body: Uint8Array } {
  const error = toConnectError(context, cause);
  if (!error.isWireError) mergeNonProtocolHeaders(context.responseHeader, error.metadata);
  return { status: codeToHttpStatus(error.code), body: errorToJsonBytes(error, undefined) };
}

function toConnectError({ method }: DirectContext, error: unknown): ConnectError {
  if (error instanceof ConnectError) return error;
  handleRequestError(`/${method.parent.typeName}/${method.name}`, error);
  return new ConnectError('internal error', Code.Internal);
}
