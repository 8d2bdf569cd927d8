/** `npm run hunt -- digest`: checks that Node, Chromium, Firefox and WebKit produce identical run digests. Missing browsers are listed. */
import { browsers, withBrowser } from '../crossBrowser/browsers.mjs';
import { compareDigests, prepareDigests } from './compare.mjs';

const reference = await prepareDigests(1);
let allEqual = true;
const ran = ['Node'];
const absent = [];
for (const [name, { find, requirement }] of Object.entries(browsers)) {
  if (!find()) {
    absent.push(`${name} (needs ${requirement})`);
    continue;
  }
  try {
    allEqual = (await withBrowser(name, (visit) => compareDigests(name, visit, reference))) && allEqual;
    ran.push(name);
  } catch (error) {
    allEqual = false;
    console.log(`${name}: FAILED, ${error instanceof Error ? error.message : String(error)}`);
  }
}

console.log(`\nRan: ${ran.join(', ')}. Not available: ${absent.length > 0 ? absent.join(', ') : 'none'}.`);
console.log(allEqual ? 'All digests are identical.' : 'FAILED: digests differ or a browser run failed.');
process.exit(allEqual ? 0 : 1);
