package dev.rumor.commands;

/// Opens all that release 0.5 stores. `SampleDataTest` has the older releases.
class Format5DataTest extends SampleWithJob {

    Format5DataTest() {
        super(5);
    }
}
