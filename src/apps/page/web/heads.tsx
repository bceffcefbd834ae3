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
      {names.map((name) => (
        <th key={name} scope="col" class={isNumber ? 'number' : undefined}>
          {name}
        </th>
      ))}
    </>
  );
}
