import type { ComponentChildren } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';

/** A scrollable container for wide content. It is focusable, so it can also be scrolled with the keyboard. */
export function Scroll({
  label,
  isTall = false,
  children,
}: {
  label: string;
  /** Whether the container has a limited height and also scrolls vertically. */
  isTall?: boolean;
  children: ComponentChildren;
}) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: scrollable areas must be reachable by keyboard
    <section class={isTall ? 'scroll tall' : 'scroll'} aria-label={label} tabIndex={0}>
      {children}
    </section>
  );
}

/** Header cells of a table. Columns of numbers are aligned to the right. */
export function Heads({
  names,
  isNumber = false,
}: {
  names: readonly string[];
  isNumber?: boolean;
}) {
  return (
    <>
      {names.map((name, index) => (
        <th key={index} scope="col" class={isNumber ? 'number' : undefined}>
          {name}
        </th>
      ))}
    </>
  );
}

const ROWS_PER_CHUNK = 25;
/** Estimated height of a row that has not been rendered yet, in pixels. */
const ROW_HEIGHT = 37;
/** Rows within this distance of the visible area are rendered too. */
const MARGIN = '800px';

/** The body of a long table. Only rows in or near the visible area are rendered. */
export function VirtualRows<T>({
  rows,
  columns,
  pinned = -1,
  row,
}: {
  rows: readonly T[];
  /** Number of columns. */
  columns: number;
  /** The index of a row that is always rendered. */
  pinned?: number;
  /** Renders a row; `index` counts from 0. */
  row: (item: T, index: number) => ComponentChildren;
}) {
  const chunks = Array.from(
    { length: Math.ceil(rows.length / ROWS_PER_CHUNK) },
    (_, index) => index * ROWS_PER_CHUNK,
  );
  return (
    <>
      {chunks.map((first) => (
        <Chunk
          key={first}
          count={Math.min(ROWS_PER_CHUNK, rows.length - first)}
          columns={columns}
          isPinned={first === 0 || (pinned >= first && pinned < first + ROWS_PER_CHUNK)}
          draw={() =>
            rows.slice(first, first + ROWS_PER_CHUNK).map((item, index) => row(item, first + index))
          }
        />
      ))}
    </>
  );
}

function Chunk({
  count,
  columns,
  isPinned,
  draw,
}: {
  count: number;
  columns: number;
  isPinned: boolean;
  draw: () => ComponentChildren;
}) {
  const body = useRef<HTMLTableSectionElement>(null);
  const height = useRef<number | null>(null);
  const [isNear, setNear] = useState(false);
  useEffect(() => {
    const element = body.current!;
    const observer = new IntersectionObserver(
      (entries) => {
        // A busy browser reports several visibility changes in one call, oldest first, so use the last entry.
        const { isIntersecting, boundingClientRect } = entries[entries.length - 1];
        // Keep a chunk rendered while it contains the keyboard focus, which would otherwise be lost.
        if (!isIntersecting && element.contains(document.activeElement)) return;
        if (!isIntersecting) height.current = boundingClientRect.height;
        setNear(isIntersecting);
      },
      { rootMargin: MARGIN },
    );
    observer.observe(element);
    return () => observer.disconnect();
  }, []);
  return (
    <tbody ref={body}>
      {isNear || isPinned ? (
        draw()
      ) : (
        <tr style={{ height: `${height.current ?? count * ROW_HEIGHT}px` }}>
          <td colSpan={columns} />
        </tr>
      )}
    </tbody>
  );
}
