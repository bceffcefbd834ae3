import { Code, ConnectError } from '@connectrpc/connect';

/** Creates an InvalidArgument error, for an invalid request. */
export const invalid = (text: string) => new ConnectError(text, Code.InvalidArgument);

/** Creates a NotFound error, for a simulation, graph or run that does not exist. */
export const missing = (text: string) => new ConnectError(text, Code.NotFound);

/** Creates a FailedPrecondition error, for a request that the stored data cannot answer, or cannot answer yet. */
export const failedPrecondition = (text: string) => new ConnectError(text, Code.FailedPrecondition);

/** Creates a ResourceExhausted error, for a request that exceeds a limit. */
export const tooLarge = (text: string) => new ConnectError(text, Code.ResourceExhausted);
