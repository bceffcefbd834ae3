const WIDTH = 96;
const HEIGHT = 24;

/** A small curve of shares from 0 to 1 by round. */
export function Spark({ curve }: { curve: readonly number[] }) {
  if (curve.length < 2) return null;
  const points = curve.map((share, index) => {
    const x = 1 + (index / (curve.length - 1)) * (WIDTH - 2);
    return `${x.toFixed(1)} ${(HEIGHT - 2 - share * (HEIGHT - 4)).toFixed(1)}`;
  });
  const line = `M${points.join('L')}`;
  return (
    <svg class="spark" viewBox={`0 0 ${WIDTH} ${HEIGHT}`} aria-hidden="true">
      <path class="area" d={`${line}L${WIDTH - 1} ${HEIGHT - 1}L1 ${HEIGHT - 1}z`} />
      <path class="curve" d={line} />
    </svg>
  );
}
