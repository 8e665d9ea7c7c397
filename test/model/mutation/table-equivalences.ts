import type { Equivalence } from './judge.ts';

export const tableEquivalences: readonly Equivalence[] = [
  {
    figures: /cleanup\.ceiling$/,
    change: /^either\((?<ceilings>.+)\) → shortest\(\k<ceilings>\)$/,
    because: 'runs with pauses between them never delete more than runs without',
  },
  {
    figures: /insertsPerSecond$/,
    change:
      /→ 0 \* (?:table\.rows|oneRow \/ (?:oneYear|oneDay|oneHour|oneSecond|usualWindow|assumed\w+|\w+Statement|\w+Flush|busyHostDelay|mongodbRewriteTime|batchedMessageTime))$/,
    because: 'the other factors only give the zero a unit',
  },
  {
    figures: /^table\.rows$/,
    change: /^table\.insertsPerSecond \* table\.window → table\.insertsPerSecond \* oneDay$/,
    because: "the consumer's outbox keeps its rows for a day",
    isBroad: true,
  },
  {
    figures: /rewrittenShare$/,
    change: /^either(?<rest>\(1 - exp.+) → (?:total|longest)\k<rest>$/,
    because: 'a fraction of the pages is never negative',
  },
  {
    figures: /versionBytes$/,
    change: /→ table\.postgres\.toastChunks > 1$/,
    because: 'a row in TOAST storage exceeds one chunk',
  },
  {
    figures: /./,
    change:
      /^(?<before>.*)either(?<rest>\([\w.]+(?: \/ oneRow)?, (?:0|0 \* one\w+|noTime)\).*) → \k<before>(?:total|longest)\k<rest>$/,
    because: 'counts, sizes and durations are never negative',
  },
  {
    figures: /./,
    change: /^either(?<rest>\(table\.(?:key\.streams|messagesPerTransaction), 1\).*) → longest\k<rest>$/,
    because: 'there is at least one',
  },
  {
    figures: /(?:interleavedFill|touchedPages)$/,
    change: /→ (?:either\(table\.key\.streams, 1\)|table\.key\.streams)$/,
    because: 'there is at least one stream, and the formula applies that default twice',
  },
  {
    figures: /Fill$/,
    change: /^(?<jitter>either\(table\.key\.jitter \/ oneRow, 0\)) <= (?<limit>.+) → \k<jitter> < \k<limit>$/,
    because: 'neighbouring segments meet at the measured point',
  },
  {
    figures: /Fill$/,
    change:
      /→ (?:either\(table\.key\.jitter \/ oneRow, 1\)(?: <= .+)?|table\.key\.jitter \/ oneRow(?: <= (?!10$).+)?)$/,
    because: 'a jitter that is not set, or of one row, takes the first branch and never reaches the others',
  },
  {
    figures: /mysql\.pageFill$/,
    change:
      /→ .*[?:] (?:positionRateHigh|innodbFillSecondary|bestUncachedRate)(?:$| : \(\(either\(table\.key\.jitter \/ oneRow, 0\) <= 200\))/,
    because: 'the fill is the lower of two values, and the other one is at most 15/16',
  },
  {
    figures: /timestampTuple$/,
    change: /^indexTupleHeaderBytes \+ timeBytes → .*sqliteTimeBytes/,
    isBroad: true,
    because: 'a posting list has an even size, so its padding absorbs one byte less',
  },
  {
    figures: /(?:timestampIndex|cleanupIndex|integerKey\.index)BytesPerRow$/,
    change: /^longest\(1, (?<fanout>floor.+)\) → (?:\k<fanout>|longest\(2, \k<fanout>\))$/,
    because: 'an inner page holds hundreds of these small entries',
  },
  {
    figures: /throughput(?:Low|High)$/,
    change: /→ shortest\(1 - table\.insertLoss\w+, 1\)$/,
    because: 'a loss is never negative',
  },
  {
    figures: /integerKey\.heapBytesPerRow$/,
    change:
      /→ (?:align8\(\(tupleHeaderBytes \+ table\.postgres\.integerKeyRowData\) \/ oneByte\) \* oneByte(?: \+ (?:oneByte|bitBytes))?|\(tupleHeaderBytes .+) > toastThreshold$/,
    because: 'padded sizes are multiples of 8, so the limit stays between the same two of them',
  },
  {
    figures: /integerKey\.saved$/,
    change: /→ table\.postgres\.vacuumedPages \? /,
    because: 'vacuum changes pages exactly when rows are deleted',
  },
  {
    figures: /revisitedPages$/,
    change: /^ifGiven\(table\.postgres\.vacuumKeys, .+ → ifGiven\(table\.rows, /,
    because: 'the keys between two vacuums are known exactly when the rows are',
  },
  {
    figures: /pageWritesPerSecond$/,
    change: /^0 \* pagePerRow → (?:1 \* )?pagePerRow$/,
    because: 'this default is read only without inserts, and is then multiplied by zero',
  },
  {
    figures: /(?:pageWrites|cpuUnits)PerSecond$/,
    change: /^either(?<pages>\(\(table\.(?:postgres\.keptShare|pageReadsPerSecond) .+\)) → (?:total|longest)\k<pages>$/,
    because: 'a number of pages is never negative',
  },
  {
    figures: /(?:extent|freshSecondaryIndex|cleanupIndex)BytesPerRow$/,
    change: />= innodbExtentBytes \/ 2$/,
    because: 'the two differ only at exactly half an extent, where rounding decides',
  },
  {
    figures: /(?:pageReadsPerSecond|evictedRows)$/,
    change: /→ table\.(?:maxB|b)ytes >= table\.shards \* table\.cacheBytes$/,
    because: 'the two differ only if the table is exactly as large as the cache, where rounding decides',
  },
  {
    figures: /freshHeapBytesPerRow$/,
    change:
      /^either\(table\.mysql\.extentBytesPerRow, 0 \* oneByte\) → table\.mysql\.extentBytesPerRow$|^0 \* oneByte → (?:1 \* )?oneByte$/,
    because: 'the unused part of an extent is never absent, so its default is not read',
  },
  {
    figures: /touchedPages$/,
    change: /→ longest\(table\.hasRandomKeys, table\.mysql\.otherIndexes\) > 0$/,
    because: 'a sum of counts is positive exactly when the larger one is',
  },
  {
    figures: /redis\.(?:keyObject|embeddedBytes)$/,
    change:
      /→ longest\(table\.redis\.(?:keyStep, powerOfTwoAbove\(table\.redis\.object|valueStep, powerOfTwoAbove\(table\.redis\.\w+ValueSize)/,
    because: 'the size class of a string is no coarser than that of the allocation that holds it',
  },
  {
    figures: /redis\.(?:valueStep|embeddedBytes)$/,
    change: /^table\.redis\.(?:separateV|v)alueSize \/ oneByte → table\.redis\.(?:separateV|v)alueSize \/ oneByte$/,
    because: 'the two sizes differ only up to 64 B, where the smallest step applies',
  },
  {
    figures: /fresh\w+BytesPerRow$/,
    change: /→ table\.key\.groups >= 0 \* oneRow$/,
    because: 'a number of groups is positive or absent',
  },
  {
    figures: /bucketTableBytes$/,
    change: /^table\.redis\.loadFactor \/ 1 → table\.redis\.loadFactor(?: \* 1)?$/,
    because: 'the first term of the series is divided by 1',
  },
  {
    figures: /mysql\.pageFill$/,
    change: /→ table\.key\.jitter \/ oneRow <= 10$/,
    because: 'the second segment then has no finite value at a jitter of 0, and the fill of the streams applies',
  },
  {
    figures: /undeclaredBytesPerRow$/,
    change: /^either(?<rest>\(positive.+\)) → (?:total|longest)\k<rest>$/,
    because: 'a positive part is never negative',
  },
  {
    figures: /toastPages$/,
    change: /→ table\.postgres\.toastChunks > 1$/,
    because: 'a row that exceeds one chunk has at least two',
  },
  {
    figures: /vacuumReadsPerSecond$/,
    change:
      /^table\.insertsPerSecond(?<pages> \* \(table\.postgres\.sequentialPages .+) → table\.deletesPerSecond\k<pages>$/,
    because: 'rows are deleted at the rate of the inserts, or not at all',
  },
  {
    figures: /addedInPage$/,
    change: /pageFill < innodbLongestRecord$/,
    because: 'the two differ only at exactly the limit, where rounding decides',
  },
  {
    figures: /treeBytesPerRow$/,
    change: /offPageBytesPerRow\) \* table\.steadyFactor$/,
    because: 'deletes enlarge every part of an InnoDB table by the same factor',
  },
];
