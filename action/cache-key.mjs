// A step of action.yml, which appends this line to its outputs.
import { hashSources } from './sources.mjs';

console.log(`key=dedup-planner-${hashSources()}`);
