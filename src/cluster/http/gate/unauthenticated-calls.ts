/** An open call of an unauthenticated caller. */
export interface Guest {
  /** Marks that the message has arrived. Calls without a message are closed before this one. */
  speak(): void;
  /** Removes the call when it is over. */
  leave(): void;
}

/** The open calls of guests. Their number is limited, and no address can use up the limit. */
export interface Guests {
  /** Adds a call, and may close another one for it. `drop` closes this call if it has to make room later. */
  enter(address: string, drop: () => void): Guest;
}

interface Call {
  readonly drop: () => void;
  waits: boolean;
}

/**
 * Creates room for `most` calls. When it is full, an address with at least its fair share loses a call: the oldest without a
 * message, or else the oldest. So a call that sends its message at once is answered, however many others are silent.
 */
export function createGuests(most: number): Guests {
  const byAddress = new Map<string, Set<Call>>();
  let count = 0;

  function remove(address: string, call: Call): void {
    const calls = byAddress.get(address);
    if (!calls?.delete(call)) return;
    count--;
    if (calls.size === 0) byAddress.delete(address);
  }

  function giveUpOne(): void {
    const share = count / byAddress.size;
    const [address, calls] = byAddress.entries().find(([, { size }]) => size >= share)!;
    const call = calls.values().find(({ waits }) => waits) ?? calls.values().next().value!;
    remove(address, call);
    call.drop();
  }

  return {
    enter(address, drop) {
      if (count === most) giveUpOne();
      const call = { drop, waits: true };
      byAddress.set(address, (byAddress.get(address) ?? new Set<Call>()).add(call));
      count++;
      return {
        speak() {
          call.waits = false;
        },
        leave: () => remove(address, call),
      };
    },
  };
}
