// Sorts the tables of a report, unfolds it, and downloads its figures. The report is also readable without this script.

/** Pixels of a PNG file per pixel of the figure: 2,295 across, which is enough for a slide. */
const SHARPNESS = 3;

const style = document.querySelector('style').textContent;

for (const button of document.querySelectorAll('th button')) {
  button.addEventListener('click', () => sortBy(button.closest('th')));
}
for (const button of document.querySelectorAll('.downloads button')) {
  button.addEventListener('click', () => download(button.closest('figure'), button.value));
}

const unfold = document.querySelector('#unfold');
unfold.hidden = false;
unfold.addEventListener('click', () => {
  const open = unfold.textContent === 'Unfold all';
  for (const details of document.querySelectorAll('details')) details.open = open;
  unfold.textContent = open ? 'Fold all' : 'Unfold all';
});
addEventListener('beforeprint', () => {
  const folded = document.querySelectorAll('details.printed:not([open])');
  const show = (open) => {
    for (const details of folded) details.open = open;
  };
  show(true);
  addEventListener('afterprint', () => show(false), { once: true });
});

/** Sorts a table by a column, or reverses the order if it is already sorted by this column. */
function sortBy(head) {
  const table = head.closest('table');
  const column = head.cellIndex;
  const order = head.ariaSort === 'ascending' ? 'descending' : 'ascending';
  for (const other of table.tHead.rows[0].cells) other.removeAttribute('aria-sort');
  head.ariaSort = order;
  const [body] = table.tBodies;
  const rows = [...body.rows].map((row) => ({ row, key: keyOf(row.cells[column]) }));
  const sign = order === 'ascending' ? 1 : -1;
  rows.sort((a, b) => compare(a.key, b.key, sign));
  body.append(...rows.map(({ row }) => row));
}

/** Returns the text of a cell, or in a numeric column its value or null. */
function keyOf(cell) {
  if (!cell.classList.contains('number')) return cell.textContent.trim();
  return cell.dataset.value === undefined ? null : Number(cell.dataset.value);
}

/** Compares two keys. Cells without a number are last in both orders. */
function compare(one, other, sign) {
  if (one === null || other === null) return (one === null) - (other === null);
  if (typeof one === 'string') return sign * one.localeCompare(other);
  return sign * (one - other);
}

async function download(figure, format) {
  const svg = figure.querySelector('.wide svg');
  const text = standingAlone(svg);
  const file = new Blob([text], { type: 'image/svg+xml' });
  if (format === 'svg') return save(file, `${figure.id}.svg`);
  const url = URL.createObjectURL(file);
  try {
    const image = new Image();
    image.src = url;
    await image.decode();
    const canvas = document.createElement('canvas');
    canvas.width = svg.viewBox.baseVal.width * SHARPNESS;
    canvas.height = svg.viewBox.baseVal.height * SHARPNESS;
    canvas.getContext('2d').drawImage(image, 0, 0, canvas.width, canvas.height);
    canvas.toBlob((png) => save(png, `${figure.id}.png`), 'image/png');
  } finally {
    URL.revokeObjectURL(url);
  }
}

/** Returns a figure as an SVG file with its font and the colors for print. */
function standingAlone(svg) {
  const [font] = /@font-face\s*\{[^}]*\}/.exec(style);
  const colors = new Map(
    [...style.matchAll(/--(\w+):\s*light-dark\((#\w+)/g)].map(([, name, light]) => [name, light]),
  );
  return new XMLSerializer()
    .serializeToString(svg)
    .replace(/var\(--(\w+)\)/g, (_, name) => colors.get(name))
    .replace('>', `><style>${font}</style>`);
}

function save(file, name) {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(file);
  link.download = name;
  link.click();
  // Some browsers read the file only after the click.
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
}
