export { type ReportData, reportText, writeReport } from './document/document.ts';
export { hasOverviews, type PageFigure, pageFigures } from './figures.ts';
export { writeFigures } from './paper/write-figures.ts';
export { readFigureData } from './read-figure-data.ts';
export { createSpreadCollector, type Spread } from './spread.ts';
