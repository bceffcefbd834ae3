/** An error for a server that is temporarily busy. */
export class BusyError extends Error {
  readonly status: number;
  /** The delay that the server asks for, in milliseconds; 0: none given. */
  readonly retryAfter: number;

  constructor(status: number, retryAfter: number) {
    super(`status ${status}`);
    this.name = 'BusyError';
    this.status = status;
    this.retryAfter = retryAfter;
  }
}
