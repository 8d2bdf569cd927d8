import { importFile } from '../../../src/input/importFile.ts';
import { formatError, type Fuzzer, isReadable } from './fuzzer.ts';
import { mutateText } from './mutate.ts';
import { Random } from './random.ts';

const SAMPLES = [
  'digraph G {\n subgraph s\n { a -> b [label="x"] }\n b:p -> { c; "d e" } // note\n c [label=<<b>C</b>>]\n}',
  '---\ntitle: x\n---\nflowchart LR\n a([A]):::first -- yes --> b & c{C}\n subgraph s\n b -.->|no| d\n end\n',
  '% note\n4 4 001\n2 1 3 1\n1 1 3 1\n1 1 2 1 4 1\n3 1\n',
  'c note\np edge 3 2\ne 1 2\ne 2 3\n',
  'a\tpp\tb\tc\nb\tpd\tc\nd\n',
  '% bip unweighted\n% 3 2 2\n1 1\n1 2\n2 1\n',
  'source,target\nann,#sun\n#sun,bo\n#ann,bo\n',
  '{"elements":{"nodes":[{"data":{"id":"a"}},{"data":{"id":"b"}}],"edges":[{"data":{"source":"a","target":"b"}}]}}',
  '{"nodes":[{"id":1},{"id":2}],"adjacency":[[{"id":2}],[{"id":1}]]}',
  'id,class,site,name,size\n1,a,n,Ann,1.5\n2,b,s,"Bo, Jr",2\n3,a,n,Cy,\n4,b,s,Di,4\n5,a,s,Ed,3\n',
];

/** A corrupted graph or table must either be imported or be rejected with a readable error. */
export const dataFiles: Fuzzer = {
  description: 'corrupted graph and table files',
  maxCpuMs: 1000,
  runCase(seed) {
    const random = new Random(seed);
    const text = mutateText(random.pick(SAMPLES), random);
    try {
      importFile(text, 'file');
      return null;
    } catch (error) {
      if (error instanceof RangeError && isReadable(error.message)) return null;
      return `${JSON.stringify(text.slice(0, 2000))}\n  ${formatError(error)}`;
    }
  },
};
