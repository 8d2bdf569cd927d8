import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Row } from '../../../src/analysis/studies/study.ts';
import { createRowFormatter, formatHeader, formatOf } from '../../../src/node/package/table/format.ts';
import { createHeader } from '../../../src/node/package/table/header.ts';
import { loadTable } from '../../../src/node/package/table/read.ts';
import { questions } from '../../../src/content/questions/index.ts';
import { questionStudy } from '../../../src/content/questions/study.ts';
import { defaultSetting } from '../../../src/content/questions/setting.ts';
import { isReadable, type Fuzzer, formatError } from './fuzzer.ts';
import { mutateText } from './mutate.ts';
import { Random } from './random.ts';

const study = questionStudy(questions[0], defaultSetting(questions[0]));
const rows = Array.from(
  { length: 12 },
  (_, run): Row => ({
    ...{ run, seed: run, design: 'talk', values: { agents: 4 }, ended: 'converged' },
    measures: Object.fromEntries(study.measure.map((name, i) => [name, i + run / 7])),
  }),
);

const formatTable = (extension: string): string => {
  const format = formatOf(extension);
  const lines = [
    ...formatHeader(createHeader(study, 40), format),
    ...rows.map(createRowFormatter(study, format)),
  ];
  return `${lines.join('\n')}\n`;
};

/** A corrupted results file must either load or be rejected with a readable error. */
export const tables: Fuzzer = {
  description: 'corrupted results tables',
  maxCpuMs: 200,
  runCase(seed) {
    const random = new Random(seed);
    const extension = random.pick(['.jsonl', '.csv']);
    const folder = mkdtempSync(join(tmpdir(), 'murmuration-fuzz-'));
    const file = join(folder, `runs${extension}`);
    const text = mutateText(formatTable(extension), random);
    try {
      writeFileSync(file, text);
      loadTable(file);
      return null;
    } catch (error) {
      if (error instanceof RangeError && isReadable(error.message)) return null;
      return `${JSON.stringify(text.slice(0, 3000))}\n  ${formatError(error)}`;
    } finally {
      rmSync(folder, { recursive: true });
    }
  },
};
