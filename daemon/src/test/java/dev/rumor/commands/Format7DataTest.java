package dev.rumor.commands;

/// Opens all that release 0.7 stores.
class Format7DataTest extends SampleWithConsumer {

    Format7DataTest() {
        super(7);
    }
}
