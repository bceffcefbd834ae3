import { Code, ConnectError } from '@connectrpc/connect';

/** Creates the error of an invalid request. */
export const invalid = (text: string) => new ConnectError(text, Code.InvalidArgument);

/** Creates the error for something that does not exist. */
export const missing = (text: string) => new ConnectError(text, Code.NotFound);

/** Creates the error for stored data that cannot answer the request, or not yet. */
export const impossible = (text: string) => new ConnectError(text, Code.FailedPrecondition);

/** Creates the error for something that exceeds a limit. */
export const tooLarge = (text: string) => new ConnectError(text, Code.ResourceExhausted);
