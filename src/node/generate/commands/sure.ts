/** `npm run sure -- [ID …]` adds the missing sensitivity analyses, after `npm run answers`. */
import { questions } from '../../../content/questions/index.ts';
import { selectById } from '../select.ts';
import { hasSensitivity, updateSensitivity } from '../sensitivity.ts';

selectById('question', questions.filter(hasSensitivity), process.argv.slice(2)).forEach(updateSensitivity);
