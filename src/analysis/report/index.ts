export { type ReportData, reportText } from './document/document.ts';
export { hasOverviews, type PageFigure, pageFigures } from './figures.ts';
export { renderFigures } from './paper/figure-files.ts';
export { readFigureData } from './read-figure-data.ts';
export { createSpreadCollector, type Spread } from './spread.ts';
