import type { ComponentChildren } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';

const ROWS = 25;
/** Estimated height of a row that has not been rendered yet, in pixels. */
const ROW_HEIGHT = 37;
/** Rows within this distance of the visible area are rendered too. */
const MARGIN = '800px';

/** The body of a long table. Only rows in or near the visible area are rendered. */
export function Chunks<T>({
  rows,
  columns,
  kept = -1,
  row,
}: {
  rows: readonly T[];
  /** Number of columns. */
  columns: number;
  /** The index of a row that is always rendered. */
  kept?: number;
  /** Renders a row; `index` counts from 0. */
  row: (one: T, index: number) => ComponentChildren;
}) {
  const chunks = Array.from({ length: Math.ceil(rows.length / ROWS) }, (_, index) => index * ROWS);
  return (
    <>
      {chunks.map((first) => (
        <Chunk
          key={first}
          count={Math.min(ROWS, rows.length - first)}
          columns={columns}
          isKept={first === 0 || (kept >= first && kept < first + ROWS)}
          draw={() => rows.slice(first, first + ROWS).map((one, index) => row(one, first + index))}
        />
      ))}
    </>
  );
}

function Chunk({
  count,
  columns,
  isKept,
  draw,
}: {
  count: number;
  columns: number;
  isKept: boolean;
  draw: () => ComponentChildren;
}) {
  const body = useRef<HTMLTableSectionElement>(null);
  const height = useRef<number | null>(null);
  const [isNear, setNear] = useState(false);
  useEffect(() => {
    const element = body.current!;
    const observer = new IntersectionObserver(
      (entries) => {
        // A busy browser reports several changes at once, oldest first.
        const { isIntersecting, boundingClientRect } = entries[entries.length - 1];
        // Removing the row that has the keyboard focus would lose the focus.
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
      {isNear || isKept ? (
        draw()
      ) : (
        <tr style={{ height: `${height.current ?? count * ROW_HEIGHT}px` }}>
          <td colSpan={columns} />
        </tr>
      )}
    </tbody>
  );
}
