package dev.rumor.commands;

/// Opens all that release 0.6 stores.
class Format6DataTest extends SampleWithConsumer {

    Format6DataTest() {
        super(6);
    }
}
