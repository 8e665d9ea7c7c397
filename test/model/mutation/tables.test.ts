import { testMutants } from './judge.ts';
import { tableEquivalences } from './table-equivalences.ts';
import { listTableSubjects } from './table-subjects.ts';

testMutants(listTableSubjects(), tableEquivalences);
