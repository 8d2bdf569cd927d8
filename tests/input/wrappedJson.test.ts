import { expect, it } from 'vitest';
import { plainScenario } from '../../src/engine/contract/demo.ts';
import { importFile } from '../../src/input/importFile.ts';
import { loadSource } from '../../src/node/package/source.ts';
import { createTempFolder } from '../helpers/folder.ts';

const file = createTempFolder();
const json = JSON.stringify({ ...plainScenario, title: '# 1 // first' }, null, 2);

it.each([
  ['fenced.json', `\`\`\`json\n${json}\n\`\`\`\n`],
  ['reply.md', `Here it is:\r\n\r\n\`\`\`\r\n// ring.json\r\n${json}\r\n\`\`\`\r\nRun it twice.`],
  ['comment.json', `// My ring\n${json}`],
  ['comments.txt', `# My ring\n/* second\ntry */\n${json}`],
])('opens the scenario in %s', (name, text) => {
  expect(loadSource(file(name, text))).toEqual(loadSource(file('clean.json', json)));
});

it('still reads an edge list that starts with a comment', () => {
  expect(importFile('# "agents"\na b\nb c\n', 'ring.txt')?.kind).toBe('graph');
});
