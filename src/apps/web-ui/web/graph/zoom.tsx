/** For each button: the key that it stands for in `moveCamera`, its visible label, and its accessible name. */
const ZOOMS = [
  ['+', '+', 'Zoom in'],
  ['-', '−', 'Zoom out'],
  ['0', 'Fit', 'Fit the whole graph'],
] as const;

/** The zoom buttons of a graph. */
export function Zoom({ hasFit = true, onKey }: { hasFit?: boolean; onKey: (key: string) => void }) {
  return (
    <div class="graph-zoom">
      {ZOOMS.slice(0, hasFit ? 3 : 2).map(([key, sign, name]) => (
        <button type="button" key={key} aria-label={name} title={name} onClick={() => onKey(key)}>
          {sign}
        </button>
      ))}
    </div>
  );
}
