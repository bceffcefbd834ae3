export { type PageFigure, pageFigures } from './page-figures.ts';
export { writeFigures } from './paper/write-figures.ts';
export { readShown } from './read-shown.ts';
export { createSpreadCollector, type Spread } from './spread.ts';
export { type Reported, reportText, writeReport } from './write-report.ts';
