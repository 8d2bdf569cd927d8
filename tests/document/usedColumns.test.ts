import { expect, it } from 'vitest';
import { measuredDocument } from '../../src/document/links/measuredData.ts';
import { withUsedColumns } from '../../src/document/usedColumns.ts';

it('keeps the columns that a forecast is about in their places', () => {
  const table = { columns: ['voters', 'accuracy', 'ties', 'cost'], rows: [[1, 0.6, 0, 5]] };
  const forecast = [{ n: 3, low: 0.6, high: 0.8 }];
  const document = measuredDocument({
    ...table,
    name: 'a.csv',
    x: 'voters',
    y: 'cost',
    kind: 'cost',
    forecast,
  });
  expect(withUsedColumns(document).view.measured?.columns).toEqual(['voters', 'accuracy', 'cost']);
});
