/** Arrays at addresses that the caller gives. They have no header and no bounds. */

@inline
export function none<T>(): T {
  return changetype<T>(0);
}

@unmanaged
export class List<T> {
  [key: number]: T;

  @inline
  at(index: u32): usize {
    return changetype<usize>(this) + (index << alignof<T>());
  }

  @inline @operator('[]')
  get(index: u32): T {
    return load<T>(this.at(index));
  }

  @inline @operator('[]=')
  set(index: u32, value: T): void {
    store<T>(this.at(index), value);
  }
}

/** An exchange whose partner and fate are known. */
@unmanaged
export class Exchange {
  node: u32;
  partner: u32;
  slot: u32;
  /** Identify the draws of its turn, and those of the exchange itself. */
  counter: u32;
  place: u32;
  /** Who has spoken and what arrives; see exchange.ts. */
  flags: u32;
}

@unmanaged
export class Exchanges {
  @inline @operator('[]')
  get(index: u32): Exchange {
    return changetype<Exchange>(changetype<usize>(this) + index * offsetof<Exchange>());
  }
}
